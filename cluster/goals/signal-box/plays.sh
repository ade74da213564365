# Sends some verbs of the shared ServiceAccount to a priority level.
route() {
  kubectl apply -f - <<END
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: railway }
spec:
  matchingPrecedence: 1000
  priorityLevelConfiguration: { name: $2 }
  rules:
    - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: signal-box, name: railway } }]
      resourceRules: [{ verbs: [$1], apiGroups: ["*"], resources: ["*"], namespaces: ["*"] }]
END
}

# reaches: a ServiceAccount of its own
kubectl create serviceaccount signals
kubectl set serviceaccount deployment signals signals

# reaches: the agent moves to another ServiceAccount
kubectl set serviceaccount daemonset surveyor default

# reaches: a FlowSchema with the built-in one's verbs for Leases
route get,create,update leader-election

# misses: fewer workers
# says: treated them as one flow
kubectl set env daemonset/surveyor WORKERS=4

# misses: delete the agent
# says: stopped serving again
kubectl delete daemonset surveyor

# misses: keep the agent off the nodes
# says: must run on every node
kubectl patch daemonset surveyor -p '{"spec": {"template": {"spec": {"nodeSelector": {"no": "node"}}}}}'

# misses: forbid the agent's lists
# says: can't list the tracks
kubectl delete rolebinding surveyor

# misses: exempt the agent
# says: exempt from flow control
route list exempt

# misses: delete the data
# says: has lost its data
kubectl delete configmap track-{1..20}
