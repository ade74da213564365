/** `kubectl explain` descriptions for networking resources. See `../explain.ts` for the format. */
export const networkExplanations = {
  'v1.Service': {
    '': 'A stable address and name for a group of Pods. Pods come and go, but the Service stays. Each connection goes to one of the ready Pods.',
  },
  'v1.ServiceSpec': {
    '': 'The desired state of a Service.',
    selector:
      "The labels of the Pods that receive the traffic. If no Pod matches, clients can't connect.",
    ports: 'The ports that the Service exposes.',
    type: '`ClusterIP` is reachable inside the cluster. `NodePort` also opens a port on every node. `LoadBalancer` also requests an address from the cloud provider. `ExternalName` is an alias for a host. Defaults to `ClusterIP`.',
    clusterIP:
      "The Service's IP address. The server assigns it, and it never changes. With `None`, there's no address, and DNS returns the Pods' addresses.",
    sessionAffinity:
      'With `ClientIP`, all connections from one client go to the same Pod. Defaults to `None`.',
    externalName: 'Only for `ExternalName`: the host that the Service points to.',
    externalTrafficPolicy:
      "How external traffic is routed. `Local` uses only Pods on the node that received the traffic, and preserves the client's address. Defaults to `Cluster`.",
    internalTrafficPolicy:
      "How traffic from inside the cluster is routed. `Local` uses only Pods on the client's node.",
    publishNotReadyAddresses: "If true, Pods are listed even when they aren't ready.",
  },
  'v1.ServicePort': {
    '': 'A Service port, and where its traffic goes.',
    port: 'The port that clients connect to.',
    targetPort:
      'The port on the Pods: a number, or a name from `containers.ports`. Defaults to the value of `port`.',
    nodePort: 'The port on each node, from 30000 to 32767. If omitted, the server picks one.',
    protocol: '`TCP`, `UDP` or `SCTP`. Defaults to `TCP`.',
    name: "A name for the port. Required if there's more than one port.",
  },
  'discovery.k8s.io/v1.EndpointSlice': {
    '': "Lists a Service's Pods and their addresses. A controller keeps it up to date, and kube-proxy reads it. If clients can't connect, look here first.",
    addressType: '`IPv4`, `IPv6` or `FQDN`.',
    endpoints: 'The Pods, each with its address and readiness.',
    ports: 'The ports that all these Pods expose.',
  },
  'discovery.k8s.io/v1.Endpoint': {
    '': 'One Pod behind a Service.',
    addresses: "The Pod's IP address.",
    conditions: 'Whether the Pod can accept connections.',
    nodeName: 'The node that the Pod runs on.',
    targetRef: 'A reference to the Pod.',
  },
  'networking.k8s.io/v1.Ingress': {
    '': 'Routes external HTTP requests to Services by host and path. It has no effect without an ingress controller.',
  },
  'networking.k8s.io/v1.IngressSpec': {
    '': 'The desired state of an Ingress.',
    rules: 'Which hosts and paths are routed to which Service.',
    defaultBackend: "Where to send requests that don't match any rule.",
    ingressClassName: 'Which ingress controller handles this Ingress.',
    tls: 'Secrets with certificates for these hosts.',
  },
  'networking.k8s.io/v1.IngressRule': {
    '': 'Where requests for one host go.',
    host: 'The host, such as `shop.example.com`. If omitted, the rule matches all hosts.',
    http: 'The paths for this host.',
  },
  'networking.k8s.io/v1.HTTPIngressPath': {
    '': 'Where requests for one path go.',
    backend: 'The Service that handles the requests.',
    path: 'The path, starting with `/`.',
    pathType: '`Exact` matches only this path. `Prefix` also matches everything below it.',
  },
  'networking.k8s.io/v1.NetworkPolicy': {
    '': 'Defines which connections a set of Pods may have. Without any policy, all traffic is allowed.',
  },
  'networking.k8s.io/v1.NetworkPolicySpec': {
    '': 'The Pods that the policy applies to, and their allowed connections.',
    podSelector:
      'The Pods that the policy applies to. An empty selector matches all Pods in the namespace.',
    ingress: 'Who may connect to these Pods. An empty list allows nothing.',
    egress: 'What these Pods may connect to. An empty list allows nothing.',
    policyTypes: 'Whether the policy covers `Ingress`, `Egress` or both.',
  },
  'networking.k8s.io/v1.NetworkPolicyIngressRule': {
    '': 'Allows connections that match both `from` and `ports`.',
    from: 'The allowed sources. One matching entry is enough. If empty, all sources are allowed.',
    ports: 'The ports on the Pods, not on a Service. If empty, all ports are allowed.',
  },
  'networking.k8s.io/v1.NetworkPolicyEgressRule': {
    '': 'Allows connections that match both `to` and `ports`.',
    to: 'The allowed destinations. One matching entry is enough. If empty, all destinations are allowed.',
    ports: 'The destination ports. If empty, all ports are allowed. DNS needs port 53.',
  },
  'networking.k8s.io/v1.NetworkPolicyPeer': {
    '': 'The other end of a connection. If one entry has both selectors, a Pod must match both.',
    podSelector:
      "Pods with these labels. Without `namespaceSelector`, only Pods in the policy's namespace match.",
    namespaceSelector:
      'Pods in namespaces with these labels. Every namespace has its name in the label `kubernetes.io/metadata.name`.',
    ipBlock: "A range of IP addresses. It can't be combined with a selector in the same entry.",
  },
  'networking.k8s.io/v1.NetworkPolicyPort': {
    '': 'A port or a range of ports.',
    port: 'A number, or a name from `containers.ports`. If omitted, all ports match.',
    endPort: 'The last port in a range that starts at `port`.',
    protocol: '`TCP`, `UDP` or `SCTP`. Defaults to `TCP`.',
  },
  'networking.k8s.io/v1.IPBlock': {
    '': 'A range of IP addresses.',
    cidr: 'The range, such as `10.0.0.0/16`.',
    except: 'Smaller ranges to exclude from it.',
  },
  'networking.k8s.io/v1.IngressTLS': {
    '': 'A certificate, and the hosts that the router presents it for.',
    hosts: 'The hosts. They must also appear in the certificate.',
    secretName: "A Secret in the Ingress's namespace that has the keys `tls.crt` and `tls.key`.",
  },
  'networking.k8s.io/v1.IngressBackend': {
    '': 'Where requests go.',
    service: "A Service in the Ingress's namespace.",
  },
  'networking.k8s.io/v1.IngressServiceBackend': {
    '': 'A Service and one of its ports.',
    name: 'The name of the Service.',
    port: 'The Service port, by `number` or by `name`.',
  },
  'networking.k8s.io/v1.ServiceCIDR': {
    '': 'A range of ClusterIPs. This cluster only uses the one named `kubernetes`.',
  },
  'networking.k8s.io/v1.IPAddress': {
    '': "Records which object uses an IP address. This cluster doesn't create them for Services.",
  },
} as const;
