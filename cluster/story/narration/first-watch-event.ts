import { type CallPicture, msg, t } from '#simulation';

/**
 * Describes how a process learns that it has work. This is narrated once per process, before its
 * first request.
 */
export function describeFirstWatchEvent(program: string): { sentence: string; call: CallPicture } {
  const [sentence, label] = introductions[program] ?? [
    msg('The kubelet on {node} is watching the apiserver, so it sees a Pod assigned to its node.'),
    msg('a Pod for your node'),
  ];
  return {
    sentence: t(sentence, { node: program }),
    call: { from: 'apiserver', to: program, label: t(label) },
  };
}

const introductions: Readonly<Record<string, readonly [sentence: string, label: string]>> = {
  controllers: [
    msg('The controllers are watching the apiserver, so they see the new Deployment.'),
    msg('a new Deployment'),
  ],
  scheduler: [
    msg('The scheduler is watching the apiserver too, so it sees a Pod that has no node yet.'),
    msg('a Pod without a node'),
  ],
};
