"""Words a failed command for the learner. The command's text is meant only for the lesson's author."""

from typing import Final

from kafkalab.cluster.command import Call
from kafkalab.cluster.errors import HostError, RequestRejected
from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.lab.workload.orders import CLIENT_ORDERS
from kafkalab.learn.lessons.schema_orders import SCHEMA_ORDERS

NOT_REACHED: Final = translatable("The cluster did not reach the state that this step needs.")
OVERDUE: Final = translatable("This step should be complete by now. An earlier change may be in the way: restart the step.")
_INVALID: Final = translatable("These values cannot be used. Check them and try again.")


class OrderFailed(HostError):
    """One of the lesson's commands failed.

    :param remark: what to tell the learner.
    """

    def __init__(self, message: str, remark: str) -> None:
        super().__init__(message)
        self.remark = remark


def not_reached(reason: str) -> str:
    return joined((NOT_REACHED, reason), " ")


def remark_on(error: HostError) -> str:
    """Return what to tell the learner about an error."""
    return error.remark if isinstance(error, OrderFailed) else not_reached(str(error))


def explain(verb: str, call: Call | None, error: Exception, *, is_edited: bool) -> str:
    """Word the failure of a command.

    :param call: None if the command's arguments could not be read.
    :param is_edited: whether the learner entered some of the arguments.
    """
    if call is not None and _is_about_cluster(error):
        return translatable("“{action}” did not complete: {reason}").format(action=call.text(), reason=str(error))
    if not is_edited:
        if call is None:
            return NOT_REACHED
        return translatable("“{action}” had no effect. It may have been done already.").format(action=call.text())
    if isinstance(error, RequestRejected):
        return translatable("Kafka rejected these values with {error}.").format(error=error.error.name)
    # The checks of a client's configs are worded for users, and name the field.
    is_worded = verb.replace("-", "_") in (*CLIENT_ORDERS, *SCHEMA_ORDERS) and (call is not None or verb != "write")
    return str(error) if is_worded else _INVALID


def _is_about_cluster(error: Exception) -> bool:
    """Whether the reason is the state of the cluster or a client, as in a timeout, and not an argument."""
    if isinstance(error, RequestRejected):
        return error.error is Errors.REQUEST_TIMED_OUT
    return not isinstance(error, ValueError)
