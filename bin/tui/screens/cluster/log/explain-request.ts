import { type LoggedRequest, type ParsedRequest, parseRequest } from './parse-request.ts';

const endpointsExplanation =
  'Endpoints is the predecessor of EndpointSlice. Some programs still read it.';

/** Explanations of successful requests, keyed by action and resource path. */
const successExplanations: Readonly<Record<string, string>> = {
  'create deployments':
    'A Deployment only declares the desired state. The Deployment controller sees it and creates a ReplicaSet.',
  'create replicasets':
    "A Deployment doesn't start Pods itself. Its ReplicaSet sets the count, and a controller creates them.",
  'create pods': "The Pod has no node yet, so it isn't running. The scheduler has to pick one.",
  'create pods/binding':
    "The scheduler picked a node for this Pod. That node's kubelet now starts the containers.",
  'report pods':
    "The kubelet reports the containers' status, which is what `kubectl get pods` shows.",
  'report replicasets':
    "The controller counted this ReplicaSet's Pods. The Deployment controller reads that count.",
  'report deployments':
    'The controller counted the ready Pods. `kubectl get deployments` shows that count.',
  'report nodes': "The kubelet reports its node's resources and whether it's ready for Pods.",
  'change deployments':
    'The Deployment controller compares the new desired state with the actual state.',
  'change replicasets':
    'The replica count changed. The ReplicaSet controller creates or deletes Pods to match.',
  'delete pods':
    'The kubelet stops the containers first. If a ReplicaSet still needs this Pod, it gets a replacement.',
  'create endpointslices':
    'An EndpointSlice lists the Pods behind a Service. kube-proxy routes connections to them.',
  'change endpointslices':
    'An EndpointSlice lists the Pods behind a Service. kube-proxy routes connections to them.',
  'create endpoints': endpointsExplanation,
  'change endpoints': endpointsExplanation,
  'create services':
    "The DNS server now knows this Service's name, and kube-proxy knows its address.",
  'create ingresses':
    'An Ingress is just data. The router reads it and forwards matching requests.',
  'report ingresses': 'The router has read this Ingress and records its own address in it.',
  'create horizontalpodautoscalers':
    "This sets a target load per Pod. The autoscaler compares it with the Pods' actual usage.",
  'report horizontalpodautoscalers':
    'The autoscaler reports its measurements. Run `kubectl get hpa` to see them.',
  'change leases':
    'This is a heartbeat. After 50 seconds without one, the node is considered lost.',
};

/** Explanations of rejected requests, keyed by HTTP status. */
const errorExplanations: Readonly<Record<number, string>> = {
  401: "The apiserver couldn't authenticate the sender.",
  403: 'No role allows this request.',
  404: "The object doesn't exist.",
  409: 'The object already exists, or someone else changed it first. The client must read it again.',
  422: 'The object has an invalid value.',
  429: 'The apiserver is overloaded. The client must retry later.',
  503: 'The apiserver is unavailable. Check whether etcd has a leader.',
};

/** Explains what a request does or why it was rejected, and whose code sent it. */
export function explainRequest(request: LoggedRequest): string {
  const { status, part, own } = request;
  const attribution = part ? `${own ? 'Your code' : 'Reference'}: ${part}.` : '';
  const explanation =
    status >= 400
      ? `Rejected with ${status}. ${errorExplanations[status] ?? 'The request failed.'}`
      : explainSuccess(parseRequest(request));
  return [explanation, attribution].filter(Boolean).join(' ');
}

function explainSuccess({ verb, resource, subresource }: ParsedRequest): string {
  if (verb === 'watch') return 'From now on, the apiserver streams every change to these objects.';
  if (verb === 'get' || verb === 'list') return "Reads don't change anything.";
  const isChange = verb === 'update' || verb === 'patch';
  const action = isChange ? (subresource === 'status' ? 'report' : 'change') : verb;
  const path = subresource === 'status' || !subresource ? resource : `${resource}/${subresource}`;
  return successExplanations[`${action} ${path}`] ?? 'The apiserver stored it in etcd.';
}
