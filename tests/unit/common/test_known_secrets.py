"""Which secrets are recognized in a program's text."""

import json
import shlex
import time
from urllib.parse import quote_plus

import pytest

from kafkalab.common.known_secrets import KnownSecrets
from kafkalab.common.passwords import MASK


def given(**variables):
    secrets = KnownSecrets()
    secrets.add_variables(variables)
    return secrets


@pytest.mark.parametrize(
    "template",
    [
        "postgres://shop:%s@db/orders",
        "postgres://shop:%s…",
        "jdbc:oracle:thin:shop/%s@db",
        "UID=shop;PWD=%s;Database=orders",
        "?access_token=%s&page=2",
        "{'sasl.password': '%s', 'acks': 1}",
        '{"clientSecret":"%s"}',
        r'"required username=\"shop\" password=\"%s\";"',
        r'"{\"jaas\": \"required password=\\\"%s\\\";\"}"',
        r"{\\\"password\\\": \\\"%s\\\"}",
        'config["sasl.password"] = "%s"',
        'props.put("ssl.key.password", "%s");',
        'props.put(SSL_KEY_PASSWORD_CONFIG, "%s");',
        'source.setPassword("%s");',
        'password: str = "%s"',
        'SECRET_KEY = b"%s"',
        'token = """%s"""',
        "password := `%s`",
        'Password:     "%s",',
        'password = "%s',
        "billing --db-password %s --verbose",
        "['billing', '--token', '%s']",
        "{'Authorization': 'Bearer %s'}",
        "user=shop,password=%s,port=1",
        "Config(password=%s, port=1)",
        "password=%s user=shop",
        "API_TOKEN=%s python billing.py",
        '{"password":%s,"port":1}',
        "billing --password=%s orders.csv",
        "token=%s has expired",
        "Invalid variable 'DB PASSWORD=%s'. Use a name.",
        '{"message":"password=%s","level":"info"}',
    ],
)
def test_a_password_is_recognized_by_its_surroundings(template):
    assert KnownSecrets().mask(template % "made-up") == template % MASK
    assert KnownSecrets().mask(template % MASK) == template % MASK


@pytest.mark.parametrize(
    "text",
    [
        "PWD=/home/shop",
        "{'OLDPWD': '/home/shop'}",
        "ssl.key.password = null\nsasl.password = [hidden]\n",
        'password = os.environ["DB_PASSWORD"]',
        'password = ""',
        "if not token:\n    return",
        "KeyError: 'token'",
        "http://localhost:8081/subjects",
        "max_tokens=100000",
        "?token=&page=2",
        "http://localhost:8081/users/a@example.com",
        "http://[::1]:8081/users/a@example.com",
        "billing --use-token -v",
    ],
)
def test_other_text_is_kept(text):
    assert KnownSecrets().mask(text) == text


@pytest.mark.parametrize("name", ["PGPASSWORD", "MYSQL_PWD", "SECRET_KEY_BASE", "stripe_key", "KAFKALAB_TOKEN"])
def test_the_value_of_a_secret_variable_is_masked(name):
    assert given(**{name: "made-up"}).mask("got made-up.") == f"got {MASK}."


@pytest.mark.parametrize("name", ["PWD", "OLDPWD", "PASSWORD_FILE", "TOKEN_URL", "MAX_TOKENS", "KEY_SERIALIZER"])
def test_the_value_of_another_variable_is_kept(name):
    assert given(**{name: "ordinary"}).mask("ordinary") == "ordinary"


def test_a_short_value_is_kept():
    assert given(DB_PASSWORD="admin").mask("admin client") == "admin client"


@pytest.mark.parametrize("form", [str, repr, json.dumps, quote_plus, shlex.quote])
def test_an_escaped_value_is_masked(form):
    value = 'it\'s \\ "비밀"/1'
    assert KnownSecrets([value]).mask(form(value)).strip("'\"") == MASK


def test_a_long_value_and_each_of_its_lines_are_masked():
    lines = ["".join(map(str, range(500))), "second-line"]
    assert [KnownSecrets(["\n".join(lines)]).mask(line) for line in lines] == [MASK, MASK]


def test_the_start_of_a_value_is_masked_only_where_the_text_was_cut():
    assert KnownSecrets(["made-up-value"]).mask("made-up story, made-up-v… made-up-") == f"made-up story, {MASK}… {MASK}"


def test_a_password_from_a_url_or_an_argument_is_masked_on_its_own():
    secrets = given(DATABASE_URL="postgres://shop:made%40up@db")
    secrets.add_arguments(["billing", "--password", "first one", "--token=second&one"])
    assert secrets.mask("made@up, first one, second&one") == f"{MASK}, {MASK}, {MASK}"


def test_a_script_is_kept_after_its_assignment():
    assert KnownSecrets().mask_command(["sh", "-c", "DB_PASS=x python billing.py"])[2] == f"DB_PASS={MASK} python billing.py"


@pytest.mark.integration
@pytest.mark.parametrize(
    "piece", ["password=", "password=a ", "token=a,", "://a:", "://a:b/", "pwd={", "pass\\", "--token ", "secret='", "a"]
)
def test_masking_takes_linear_time(piece):
    def cpu_s(length):
        text = "token://:" + piece * (length // len(piece))
        started_s = time.thread_time()
        KnownSecrets(["aaaaaab"]).mask_command([text])
        return time.thread_time() - started_s

    # Quadratic time would be 400 times as long.
    assert cpu_s(60_000) < 100 * max(cpu_s(3_000), 0.005)
