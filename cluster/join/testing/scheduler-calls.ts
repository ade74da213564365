/** Returns the three calls that a scheduler makes for a Pod, as the sandbox would send them. */
export function callsForPod(name: string, uid = `uid-${name}`, namespace = 'course') {
  const metadata = { namespace, name, uid };
  const outcome = { reason: 'Unschedulable', message: 'no room' };
  const condition = { type: 'PodScheduled', status: 'False', ...outcome };
  const involvedObject = { kind: 'Pod', ...metadata };
  return {
    bind: { verb: 'bind', resource: 'pods', namespace, name, body: 'node-a' },
    updateStatus: {
      verb: 'updateStatus',
      resource: 'pods',
      body: { metadata, status: { conditions: [condition] } },
    },
    createEvent: {
      verb: 'create',
      resource: 'events',
      body: { involvedObject, reason: 'FailedScheduling', message: outcome.message },
    },
  };
}

/** Returns a call that patches an existing Event's count and message. */
export function patchEventCall(name: string, namespace = 'course') {
  const body = { type: 'merge', patch: { count: 99, message: 'smuggled' } };
  return { verb: 'patch', resource: 'events', namespace, name, body };
}
