/** User-facing text about watching the learner's code run. */
export const messages = {
  title: 'Your code in action',
  finale: "A Pod's journey through your components",
  preparing: 'Preparing the scene. This takes a few seconds …',
  playing: 'Playing …',
  playingReducedMotion: "Playing. When it's over, use the arrow keys to step through the scene.",
  commands: "You don't need to run these commands. The scene does it for you.",
  liveCluster: 'Your cluster is running your code.',
  paused: (step: number, steps: number) => `Paused at step ${step} of ${steps}.`,
  saveAgain: 'Save your file to replay the scene.',
  watchHint: '(press w to watch it run)',
  watchSoFar: 'Press w to see what your code does so far.',
  failed: 'The scene stopped. Press r to replay it, or Enter to continue.',
  over: 'The scene is over.',
  watchPrompt: 'Press w to watch your code in action',
  byWatchMode: {
    warmUp: {
      passMessage: 'Your function works.',
      description: "It isn't part of your cluster, but it places real Pods in one scene.",
    },
    scene: {
      passMessage: 'This part of your cluster works.',
      description:
        'A short scene in your cluster shows each call to your code and what it returns.',
    },
    live: {
      passMessage: 'This part of your cluster works.',
      description: 'Your cluster runs this file. See what you and your code are doing, live.',
    },
    none: {
      passMessage: "Your code works. The live cluster doesn't use this file.",
      description: null,
    },
  },
  notPassed: 'You can watch this code in action once it passes.',
  notUsed: "The live cluster doesn't use this file.",
} as const;
