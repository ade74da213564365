/**
 * Replaces each `$(NAME)` with the variable's value. A reference to an unknown variable is left as
 * is, and `$$` becomes `$`.
 * Upstream: kubernetes third_party/forked/golang/expansion.
 */
export function expandVariables(text: string, variables: ReadonlyMap<string, string>): string {
  return text.replace(/\$(?:\$|\(([^)]*)\))/g, (match, name?: string) =>
    name === undefined ? '$' : (variables.get(name) ?? match),
  );
}
