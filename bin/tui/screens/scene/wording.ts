import { isWindows } from '../../../../platform/index.ts';
import { msg } from '../../../../text/messages.ts';

/** Messages that invite the learner to watch their code run. Pass them to `t`. */
export const messages = {
  watchHint: msg('(press w to watch it run)'),
  watchSoFar: msg('Press w to see what your code does so far.'),
  watchSymptom: msg('Now see what goes wrong without the next step (press w):'),
  byWatchMode: {
    warmUp: {
      passMessage: msg('Your function works.'),
      description: msg("It isn't part of your cluster, but it places real Pods in one scene."),
    },
    scene: {
      passMessage: msg('This part of your cluster works.'),
      description: msg(
        'A short scene in your cluster shows each call to your code and what it returns.',
      ),
    },
    simulation: {
      passMessage: msg('Your code works.'),
      description: msg('A simulation runs your file, one step at a time.'),
    },
    challenges: {
      passMessage: msg('Your code works.'),
      description: msg(
        'A simulation runs your files. In three ungraded challenges, one safeguard is off, and you arrange the failures.',
      ),
    },
    commands: {
      passMessage: msg('This part of your cluster works.'),
      description: isWindows
        ? msg('To run the commands with your file, you need WSL.')
        : msg('The commands use your file. Run them in: npx course cluster shell'),
    },
    none: {
      passMessage: msg("Your code works. The live cluster doesn't use this file."),
      description: null,
    },
  },
} as const;
