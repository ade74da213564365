/**
 * A text with the values of variables in place of `$(NAME)`. One that does not exist stays as it is written, and `$$` is a `$`.
 * Upstream: kubernetes third_party/forked/golang/expansion.
 */
export function expandVariables(text: string, variables: ReadonlyMap<string, string>): string {
  return text.replace(/\$(?:\$|\(([^)]*)\))/g, (written, name?: string) =>
    name === undefined ? '$' : (variables.get(name) ?? written),
  );
}
