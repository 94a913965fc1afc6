"""``kafkalab audit``: runs a program under each standard fault, and judges it by its requests and its exit status."""
