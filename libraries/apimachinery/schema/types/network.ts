/** Types in the networking and discovery groups. See `../type-table.ts` for the notation. */
export const networkTypes = {
  'networking.k8s.io/v1': `
kind Ingress: metadata+:ObjectMeta spec+:IngressSpec status+:IngressStatus
kind IngressClass: metadata+:ObjectMeta spec+:IngressClassSpec
kind IPAddress: metadata+:ObjectMeta spec+:IPAddressSpec
kind NetworkPolicy: metadata+:ObjectMeta spec+:NetworkPolicySpec
kind ServiceCIDR: metadata+:ObjectMeta spec+:ServiceCIDRSpec status+:ServiceCIDRStatus

IngressSpec: defaultBackend:IngressBackend tls:IngressTLS[] rules:IngressRule[] ingressClassName*
IngressTLS: hosts[] secretName
IngressRule: host ...IngressRuleValue
IngressRuleValue: http:HTTPIngressRuleValue
HTTPIngressRuleValue: paths+^:HTTPIngressPath[]
HTTPIngressPath: path backend+^:IngressBackend pathType*+^:~PathType
IngressBackend: 3=resource:TypedLocalObjectReference service:IngressServiceBackend
IngressServiceBackend: name+^ port+:ServiceBackendPort
atomic ServiceBackendPort: name number:int32
IngressStatus: loadBalancer+:IngressLoadBalancerStatus
IngressLoadBalancerStatus: ingress:IngressLoadBalancerIngress[]
IngressLoadBalancerIngress: ip hostname 4=ports:IngressPortStatus[]
IngressPortStatus: port+^:int32 protocol+^:~Protocol error*
IngressClassSpec: controller parameters:IngressClassParametersReference
IngressClassParametersReference: apiGroup* kind+^ name+^ scope*+ namespace*

NetworkPolicySpec: podSelector+:LabelSelector ingress:NetworkPolicyIngressRule[] egress:NetworkPolicyEgressRule[]
  policyTypes:~PolicyType[]
NetworkPolicyIngressRule: ports:NetworkPolicyPort[] from:NetworkPolicyPeer[]
NetworkPolicyEgressRule: ports:NetworkPolicyPort[] to:NetworkPolicyPeer[]
NetworkPolicyPort: protocol*:~Protocol port*:IntOrString endPort*:int32
NetworkPolicyPeer: podSelector:LabelSelector namespaceSelector:LabelSelector ipBlock:IPBlock
IPBlock: cidr+^ except[]

IPAddressSpec: parentRef^:ParentReference
ParentReference: group resource^ namespace name^
ServiceCIDRSpec: cidrs[]
ServiceCIDRStatus: conditions:Condition[type]
`,
  'discovery.k8s.io/v1': `
kind EndpointSlice: metadata+:ObjectMeta endpoints+^:Endpoint[] ports+:EndpointPort[] addressType+^:~AddressType
Endpoint: addresses+^[/set] conditions+:EndpointConditions hostname* targetRef:ObjectReference deprecatedTopology{}
  nodeName* zone* hints:EndpointHints
EndpointConditions: ready*:bool serving*:bool terminating*:bool
EndpointHints: forZones:ForZone[] forNodes:ForNode[]
ForZone: name+^
ForNode: name+^
atomic EndpointPort: name* protocol*:~Protocol port*:int32 appProtocol*
`,
};
