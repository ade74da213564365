/** Matches an unindented function, class or constant declaration. */
const declarationPattern = /^(?:export )?(?:async )?(?:function|class|const) (\w+)/;

/**
 * Returns, for each line of a file, the name of the top-level function, class or constant that was
 * declared most recently.
 */
export function getDeclarationsByLine(text: string): (string | undefined)[] {
  let name: string | undefined;
  return text.split('\n').map((line) => {
    name = declarationPattern.exec(line)?.[1] ?? name;
    return name;
  });
}
