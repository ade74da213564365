import type { CallPicture } from '#simulation';

/**
 * Describes how a process learns that it has work. This is narrated once per process, before its
 * first request.
 */
export function describeFirstWatchEvent(program: string): { sentence: string; call: CallPicture } {
  const [sentence, label] = introductions[program] ?? [
    `The kubelet on ${program} is watching the apiserver, so it sees a Pod assigned to its node.`,
    'a Pod for your node',
  ];
  return { sentence, call: { from: 'apiserver', to: program, label } };
}

const introductions: Readonly<Record<string, readonly [sentence: string, label: string]>> = {
  controllers: [
    'The controllers are watching the apiserver, so they see the new Deployment.',
    'a new Deployment',
  ],
  scheduler: [
    'The scheduler is watching the apiserver too, so it sees a Pod that has no node yet.',
    'a Pod without a node',
  ],
};
