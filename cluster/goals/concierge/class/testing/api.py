"""A client for the test projects, which only needs Python's standard library."""
import base64, http.client, json, os, ssl, urllib.parse

with open(os.environ["KUBECONFIG"]) as file:
    config = json.load(file)
cluster = config["clusters"][0]["cluster"]
token = config["users"][0]["user"]["token"]
context = ssl.create_default_context(
    cadata=base64.b64decode(cluster["certificate-authority-data"]).decode()
)


def connect():
    address = urllib.parse.urlparse(cluster["server"]).netloc
    return http.client.HTTPSConnection(address, context=context)


def send(connection, method, path, body=None, headers={}):
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    defaults = {"authorization": f"Bearer {token}", "content-type": kind}
    connection.request(method, path, body and json.dumps(body), {**defaults, **headers})
    return connection.getresponse()


shared = connect()


def request(*args, **options):
    """Returns the status code and the body."""
    response = send(shared, *args, **options)
    return response.status, json.load(response)
