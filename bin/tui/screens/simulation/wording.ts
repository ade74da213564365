/** User-facing text for the simulation screen. */
export const messages = {
  loading: 'Loading …',
  waiting: 'waiting for your code …',
  reference: 'reference code',
  /** `hasReferenceParts` is whether any parts still use the reference solution. */
  learnerCode: (parts: readonly string[], hasReferenceParts: boolean) => {
    if (!hasReferenceParts) return 'your code';
    if (parts.length > 2) return `${parts.length} of your files`;
    return `your ${parts.map((id) => id.split('/')[1]).join(' and your ')}`;
  },
  usesLearnerFiles: (parts: readonly string[]) =>
    parts.length === 1
      ? `The simulation uses your ${parts[0]}. Press w to switch.`
      : `The simulation uses ${parts.length} of your files. Press w to switch.`,
  /** Appended to the error when one of the learner's files can't run. */
  retryWithoutFiles: 'Or press w to run it without your files.',
  seed: (seed: number) => `seed ${seed}`,
  moment: (position: number, last: number) =>
    position === last ? `moment ${position}` : `moment ${position} of ${last}, rewound`,
  rewound: 'Rewound. Press Space to step forward. Acting now changes what happens next.',
  running: 'Running. Press r to pause.',
  lengthLimit: 'This run has reached its length limit.',
  over: 'This run is over. Press ← to rewind, or n for a new run.',
  pace: (ms: number) => `One step every ${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`}.`,
  noChoices: 'There are no choices right now.',
  unavailable: (label: string, why: string) => `Unavailable: ${label}. ${why}`,
  start: 'At the start',
  step: (number: number) => `Step ${number}`,
  learnerChoice: (label: string) => `You: ${label}`,
  whatHappened: 'What happened',
  choices: 'Choices',
  choicesHint: 'Enter to apply',
  tooNarrow: 'The diagram is cut off. It needs 80 columns.',
} as const;
