"""The Flow page. Start at tab.py, which shows either the graph of a project or the diagram of one topic.

Each is a scene (project_scene.py, topic_scene.py), which is laid out without Qt and painted by canvas.py. replica_rows.py lays out a
replica's log, whose segments are drawn by ``ui/widgets/log_strip``. playground.py has the controls.
"""
