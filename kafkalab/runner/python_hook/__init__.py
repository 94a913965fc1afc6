"""Looks inside the Python processes of a program that KafkaLab runs. The code in ``injected`` runs in those processes. Start at hook.py."""

from kafkalab.runner.python_hook.hook import PythonHook as PythonHook
