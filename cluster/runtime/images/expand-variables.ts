/**
 * Expands `$(NAME)` references to a container's environment variables. Unknown names are left
 * unchanged, and `$$` is a literal dollar sign.
 * Upstream: kubernetes third_party/forked/golang/expansion/expand.go.
 */
export function expandVariables(text: string, env: Readonly<Record<string, string>>): string {
  return text.replace(/\$(?:\$|\(([^)]*)\))/g, (match, name?: string) => {
    if (name === undefined) return '$';
    return Object.hasOwn(env, name) ? env[name]! : match;
  });
}
