/** All that the simulation screen says to a learner. */
export const words = {
  loading: 'Loading …',
  waiting: 'waiting for your code …',
  reference: 'reference code',
  /** `others`: parts that stay the reference's. */
  own: (parts: readonly string[], others: boolean) => {
    if (!others) return 'your code';
    if (parts.length > 2) return `${parts.length} of your files`;
    return `your ${parts.map((id) => id.split('/')[1]).join(' and your ')}`;
  },
  ownPlay: (own: readonly string[]) =>
    own.length === 1
      ? `The simulation uses your ${own[0]}. Press w to switch.`
      : `The simulation uses ${own.length} of your files. Press w to switch.`,
  /** Where a file of the learner's cannot be played. */
  wayOut: 'Or press w to run it without your files.',
  seed: (seed: number) => `seed ${seed}`,
  moment: (at: number, last: number) =>
    at === last ? `moment ${at}` : `moment ${at} of ${last}, rewound`,
  rewound: 'Rewound. Press Space to step forward. Acting now changes what happens next.',
  running: 'Running. Press r to pause.',
  longEnough: 'This run has reached its length limit.',
  over: 'This run is over. Press ← to rewind, or n for a new run.',
  pace: (ms: number) => `One step every ${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`}.`,
  nothingToDo: 'There are no choices right now.',
  notPossible: (label: string, why: string) => `Unavailable: ${label}. ${why}`,
  beginning: 'At the start',
  step: (number: number) => `Step ${number}`,
  did: (label: string) => `You: ${label}`,
  whatHappened: 'What happened',
  choices: 'Choices',
  choicesHint: 'Enter to apply',
  tooNarrow: 'The diagram is cut off. It needs 80 columns.',
} as const;
