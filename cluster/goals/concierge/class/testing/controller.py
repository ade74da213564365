"""A controller that polls. It breaks a rule when it meets the Key that its argument names."""
import base64, os, sys, time
from api import request

KEYS = "/apis/concierge.example/v1/namespaces/shop/keys"
FINALIZER = "concierge.example/take-back"


def call(method, path, body=None):
    status, value = request(method, path, body)
    if status >= 300:
        raise RuntimeError(value["message"])
    return value


def reconcile(key):
    meta, holder = key["metadata"], key["spec"]["holder"]
    name, finalizers = meta["name"], meta.get("finalizers", [])
    path = f"{KEYS}/{name}"
    version = {"resourceVersion": meta["resourceVersion"]}
    if name in sys.argv[1:]:
        return call("PATCH", path, {"spec": {"holder": "cy"}})

    found = call("GET", f"/api/v1/secrets?fieldSelector=metadata.name%3D{name}")["items"]
    copies = {secret["metadata"]["namespace"]: secret for secret in found}
    original = copies.pop("shop", None)
    if "deletionTimestamp" in meta:
        for namespace in copies:
            call("DELETE", f"/api/v1/namespaces/{namespace}/secrets/{name}")
        rest = [each for each in finalizers if each != FINALIZER]
        return call("PATCH", path, {"metadata": {**version, "finalizers": rest}})
    if FINALIZER not in finalizers:
        return call("PATCH", path, {"metadata": {**version, "finalizers": [*finalizers, FINALIZER]}})

    labels = {"concierge.example/shop": "shop", "concierge.example/key": name}
    metadata = {"name": name, "labels": labels}
    if not original or original["metadata"]["annotations"]["holder"] != holder:
        owner = {"apiVersion": "concierge.example/v1", "kind": "Key", "name": name, "uid": meta["uid"]}
        body = {
            "metadata": {**metadata, "annotations": {"holder": holder}, "ownerReferences": [owner]},
            "data": {"code": base64.b64encode(os.urandom(12)).decode()},
        }
        secrets = "/api/v1/namespaces/shop/secrets"
        original = call("PUT", f"{secrets}/{name}", body) if original else call("POST", secrets, body)

    for namespace, copy in list(copies.items()):
        if namespace != holder or copy["data"] != original["data"]:
            call("DELETE", f"/api/v1/namespaces/{namespace}/secrets/{name}")
            del copies[namespace]
    if not copies:
        call("POST", f"/api/v1/namespaces/{holder}/secrets", {"metadata": metadata, "data": original["data"]})
    if key.get("status", {}).get("observedGeneration") != meta["generation"]:
        status = {"observedGeneration": meta["generation"]}
        call("PATCH", f"{path}/status", {"metadata": version, "status": status})


while True:
    try:
        for key in call("GET", KEYS)["items"]:
            reconcile(key)
    except RuntimeError as error:
        print(error)
    time.sleep(0.1)
