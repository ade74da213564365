/** Texts for `kubectl explain` about how clients reach Pods. `../explain.ts` says how to read this. */
export const networkExplanations = {
  'v1.Service': {
    '': 'One address and one name for a group of Pods. Pods come and go, but the Service stays. Each connection goes to one of the Pods that are ready.',
  },
  'v1.ServiceSpec': {
    '': 'What you want of a Service.',
    selector:
      'Labels of the Pods that get the connections. If no Pod has them, clients reach nobody.',
    ports: 'The ports of the Service.',
    type: '`ClusterIP` can be reached inside the cluster. `NodePort` also opens a port on every node. `LoadBalancer` also asks the cloud for an address. `ExternalName` is another name for a host. The default is `ClusterIP`.',
    clusterIP:
      'The address of the Service. The server chooses it, and it stays. With `None`, there is no address, and DNS gives those of the Pods.',
    sessionAffinity:
      'With `ClientIP`, the connections of one client all go to the same Pod. The default is `None`.',
    externalName: 'Only for `ExternalName`: the host that is meant.',
    externalTrafficPolicy:
      'For connections from outside: `Local` only takes Pods on the node that was asked, and keeps the address of the client. The default is `Cluster`.',
    internalTrafficPolicy: 'The same for connections from inside the cluster.',
    publishNotReadyAddresses: 'If true, Pods that are not ready are listed as well.',
  },
  'v1.ServicePort': {
    '': 'A port of a Service, and where its connections go.',
    port: 'The port on which the Service is reached.',
    targetPort:
      'The port of the Pods: a number, or a name from `containers.ports`. The default is the same as `port`.',
    nodePort: 'The port on each node, from 30000 to 32767. The server chooses one if you do not.',
    protocol: '`TCP`, `UDP` or `SCTP`. The default is `TCP`.',
    name: 'A name for the port. If there is more than one port, each needs a name.',
  },
  'discovery.k8s.io/v1.EndpointSlice': {
    '': 'Lists Pods of a Service with their addresses. A controller keeps it up to date, and kube-proxy reads it. If clients reach nobody, look here first.',
    addressType: '`IPv4`, `IPv6` or `FQDN`.',
    endpoints: 'The Pods, each with its address and whether it is ready.',
    ports: 'The ports of all these Pods.',
  },
  'discovery.k8s.io/v1.Endpoint': {
    '': 'One Pod behind a Service.',
    addresses: 'The address of the Pod.',
    conditions: 'Whether the Pod can take connections.',
    nodeName: 'The node on which the Pod runs.',
    targetRef: 'The Pod itself.',
  },
  'networking.k8s.io/v1.Ingress': {
    '': 'Sends HTTP requests from outside to Services, by host and path. It needs an ingress controller. Without one, nothing happens.',
  },
  'networking.k8s.io/v1.IngressSpec': {
    '': 'What you want of an Ingress.',
    rules: 'Which hosts and paths lead to which Service.',
    defaultBackend: 'Where requests go that match no rule.',
    ingressClassName: 'Which ingress controller is meant.',
    tls: 'Secrets with certificates for these hosts.',
  },
  'networking.k8s.io/v1.IngressRule': {
    '': 'Where requests for one host go.',
    host: 'The host, such as `shop.example.com`. Without it, all hosts are meant.',
    http: 'The paths of this host.',
  },
  'networking.k8s.io/v1.HTTPIngressPath': {
    '': 'Where requests for one path go.',
    backend: 'The Service that answers.',
    path: 'The path, beginning with `/`.',
    pathType: '`Exact` means this path only. `Prefix` means all that is below it, too.',
  },
  'networking.k8s.io/v1.NetworkPolicy': {
    '': 'Says which connections some Pods can have. Without any policy, all can speak with all.',
  },
  'networking.k8s.io/v1.NetworkPolicySpec': {
    '': 'The Pods that are meant, and their connections.',
    podSelector: 'The Pods that are meant. An empty selector means all Pods of the namespace.',
    ingress: 'Who can connect to these Pods. An empty list means nobody.',
    egress: 'To whom these Pods can connect. An empty list means to nobody.',
    policyTypes: 'Whether the policy is about `Ingress`, `Egress` or both.',
  },
} as const;
