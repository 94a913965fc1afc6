"""The share coordinator (KIP-932), which stores the delivery state of share groups in ``__share_group_state``. Start at service.py."""
