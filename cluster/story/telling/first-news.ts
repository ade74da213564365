import type { CallPicture } from '#simulation';

/** How a program learns that it has work. It is told once for each, before its first request. */
export function firstNews(program: string): { sentence: string; call: CallPicture } {
  const [watcher, news] = known[program] ?? [
    `The kubelet of ${program} watches`,
    'a Pod for your node',
  ];
  const heard = news.replace('your', 'its');
  return {
    sentence: `${watcher} the apiserver, which now tells about ${heard}.`,
    call: { from: 'apiserver', to: program, label: news },
  };
}

const known: Readonly<Record<string, readonly [watcher: string, news: string]>> = {
  controllers: ['The controllers watch', 'a new Deployment'],
  scheduler: ['The scheduler watches', 'a Pod without a node'],
};
