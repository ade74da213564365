import { joinSentences, msg, t } from '../../../../../text/messages.ts';
import { type LoggedRequest, type ParsedRequest, parseRequest } from './parse-request.ts';

const endpointsExplanation = msg(
  'Endpoints is the predecessor of EndpointSlice. Some programs still read it.',
);

/** Explanations of successful requests, keyed by action and resource path. */
const successExplanations: Readonly<Record<string, string>> = {
  'create deployments': msg(
    'A Deployment only declares the desired state. The Deployment controller sees it and creates a ReplicaSet.',
  ),
  'create replicasets': msg(
    "A Deployment doesn't start Pods itself. Its ReplicaSet sets the count, and a controller creates them.",
  ),
  'create pods': msg(
    "The Pod has no node yet, so it isn't running. The scheduler has to pick one.",
  ),
  'create pods/binding': msg(
    "The scheduler picked a node for this Pod. That node's kubelet now starts the containers.",
  ),
  'report pods': msg(
    "The kubelet reports the containers' status, which is what `kubectl get pods` shows.",
  ),
  'report replicasets': msg(
    "The controller counted this ReplicaSet's Pods. The Deployment controller reads that count.",
  ),
  'report deployments': msg(
    'The controller counted the ready Pods. `kubectl get deployments` shows that count.',
  ),
  'report nodes': msg("The kubelet reports its node's resources and whether it's ready for Pods."),
  'change deployments': msg(
    'The Deployment controller compares the new desired state with the actual state.',
  ),
  'change replicasets': msg(
    'The replica count changed. The ReplicaSet controller creates or deletes Pods to match.',
  ),
  'delete pods': msg(
    'The kubelet stops the containers first. If a ReplicaSet still needs this Pod, it gets a replacement.',
  ),
  'create endpointslices': msg(
    'An EndpointSlice lists the Pods behind a Service. kube-proxy routes connections to them.',
  ),
  'change endpointslices': msg(
    'An EndpointSlice lists the Pods behind a Service. kube-proxy routes connections to them.',
  ),
  'create endpoints': endpointsExplanation,
  'change endpoints': endpointsExplanation,
  'create services': msg(
    "The DNS server now knows this Service's name, and kube-proxy knows its address.",
  ),
  'create ingresses': msg(
    'An Ingress is just data. The router reads it and forwards matching requests.',
  ),
  'report ingresses': msg('The router has read this Ingress and records its own address in it.'),
  'create horizontalpodautoscalers': msg(
    "This sets a target load per Pod. The autoscaler compares it with the Pods' actual usage.",
  ),
  'report horizontalpodautoscalers': msg(
    'The autoscaler reports its measurements. Run `kubectl get hpa` to see them.',
  ),
  'change leases': msg(
    'This is a heartbeat. After 50 seconds without one, the node is considered lost.',
  ),
};

/** Explanations of rejected requests, keyed by HTTP status. */
const errorExplanations: Readonly<Record<number, string>> = {
  401: msg("The apiserver couldn't authenticate the sender."),
  403: msg('No role allows this request.'),
  404: msg("The object doesn't exist."),
  409: msg(
    'The object already exists, or someone else changed it first. The client must read it again.',
  ),
  422: msg('The object has an invalid value.'),
  429: msg('The apiserver is overloaded. The client must retry later.'),
  503: msg('The apiserver is unavailable. Check whether etcd has a leader.'),
};

/** Explains what a request does or why it was rejected, and whose code sent it. */
export function explainRequest(request: LoggedRequest): string {
  const { status, part, own } = request;
  const author = own ? msg('Your code: {parts}.') : msg('Reference: {parts}.');
  const attribution = part ? t(author, { parts: part }) : '';
  const explanation =
    status >= 400
      ? t('Rejected with {status}. {reason}', {
          status,
          reason: t(errorExplanations[status] ?? msg('The request failed.')),
        })
      : explainSuccess(parseRequest(request));
  return joinSentences([explanation, attribution]);
}

function explainSuccess({ verb, resource, subresource }: ParsedRequest): string {
  if (verb === 'watch')
    return t('From now on, the apiserver streams every change to these objects.');
  if (verb === 'get' || verb === 'list') return t("Reads don't change anything.");
  const isChange = verb === 'update' || verb === 'patch';
  const action = isChange ? (subresource === 'status' ? 'report' : 'change') : verb;
  const path = subresource === 'status' || !subresource ? resource : `${resource}/${subresource}`;
  return t(successExplanations[`${action} ${path}`] ?? msg('The apiserver stored it in etcd.'));
}
