/**
 * Puts the values of a container's variables into its command: `$(NAME)`. Unknown names stay as they are, and `$$` is a dollar sign.
 * Upstream: kubernetes third_party/forked/golang/expansion/expand.go.
 */
export function expandVariables(text: string, env: Readonly<Record<string, string>>): string {
  return text.replace(/\$(?:\$|\(([^)]*)\))/g, (found, name?: string) => {
    if (name === undefined) return '$';
    return Object.hasOwn(env, name) ? env[name]! : found;
  });
}
