const grade = 'To run the course\'s tests on your file, use "npx course grade".';

/** Advice for commands that other tools have, where the closest spelling would be the wrong one. */
const suggestions = new Map([
  ['test', `${grade}\nTo run your own tests, use "npx vitest".`],
  ['check', `${grade}\nTo check your setup, use "npx course doctor".`],
  ['run', `${grade}\nTo run the file by itself, use "node FILE" on Node 24 or later.`],
  ['goal', 'To practice on a cluster, use "npx course cluster goal".'],
  ['submit', 'To pack your work for a class, use "npx course hand-in".'],
]);

/** Says what to use instead of a command that doesn't exist, if it's a common guess. */
export function suggestCommand(name: string): string | undefined {
  return suggestions.get(name);
}
