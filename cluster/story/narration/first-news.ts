import type { CallPicture } from '#simulation';

/** How a program learns that it has work. It is told once for each, before its first request. */
export function firstNews(program: string): { sentence: string; call: CallPicture } {
  const [sentence, label] = known[program] ?? [
    `The kubelet on ${program} is watching the apiserver, so it sees a Pod assigned to its node.`,
    'a Pod for your node',
  ];
  return { sentence, call: { from: 'apiserver', to: program, label } };
}

const known: Readonly<Record<string, readonly [sentence: string, label: string]>> = {
  controllers: [
    'The controllers are watching the apiserver, so they see the new Deployment.',
    'a new Deployment',
  ],
  scheduler: [
    'The scheduler is watching the apiserver too, so it sees a Pod that has no node yet.',
    'a Pod without a node',
  ],
};
