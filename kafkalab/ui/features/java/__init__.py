"""The Connect workers and word counts that the cluster runs."""
