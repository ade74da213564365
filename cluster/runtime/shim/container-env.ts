/**
 * A built-in program receives a manifest's variables under this prefix, so that Node.js and its
 * libraries don't act on them. The real nginx ignores `NODE_OPTIONS` too.
 */
export const dataPrefix = 'COURSE_POD_ENV_';

/** The container's variables. Built-in programs read these instead of `process.env`. */
export const containerEnv: NodeJS.ProcessEnv = Object.fromEntries(
  Object.entries(process.env).map(([name, value]) => [
    name.startsWith(dataPrefix) ? name.slice(dataPrefix.length) : name,
    value,
  ]),
);
