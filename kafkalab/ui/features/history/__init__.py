"""History: the scenarios of ``kafkalab scenario``, played in the simulator and watched step by step in their recordings."""
