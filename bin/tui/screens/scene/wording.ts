/** All that the screens say about seeing one's code at work. */
export const words = {
  title: 'Your code in action',
  finale: "A Pod's journey through your components",
  preparing: 'Preparing the scene. This takes a few seconds …',
  playing: 'Playing …',
  playingStill: "Playing. When it's over, use the arrow keys to step through the scene.",
  commands: "You don't need to run these commands. The scene does it for you.",
  living: 'Your cluster is running your code.',
  paused: (step: number, steps: number) => `Paused at step ${step} of ${steps}.`,
  saveAgain: 'Save your file to replay the scene.',
  soFar: '(press w to watch it run)',
  early: 'Press w to see what your code does so far.',
  failed: 'The scene stopped. Press r to replay it, or Enter to continue.',
  over: 'The scene is over.',
  invitation: 'Press w to watch your code in action',
  showsSimulated: 'A short scene on a simulated cluster shows what your code returns.',
  passes: {
    warmUp: {
      works: 'Your function works.',
      shows: "It isn't part of your cluster, but it places real Pods in one scene.",
    },
    scene: {
      works: 'This part of your cluster works.',
      shows: 'A short scene in your cluster shows each call to your code and what it returns.',
    },
    live: {
      works: 'This part of your cluster works.',
      shows: 'Your cluster runs this file. See what you and your code are doing, live.',
    },
    none: { works: "Your code works. The live cluster doesn't use this file.", shows: null },
  },
  notPassed: 'You can watch this code in action once it passes.',
  notUsed: "The live cluster doesn't use this file.",
} as const;
