/** Where `course debug` waits for a debugger, as node's own programs do. */
export const exercisePort = 9229;
/** Where a live cluster does. */
export const clusterPort = 9230;

const common = {
  type: 'node',
  // Without it, VS Code comes too late for breakpoints in code that runs at once.
  pauseForSourceMap: true,
  skipFiles: ['<node_internals>/**'],
};

/** The file of the workspace that tells VS Code, and editors made from it, what F5 does. */
export const editorLaunch = {
  version: '0.2.0',
  configurations: [
    {
      name: 'Debug this exercise',
      request: 'launch',
      runtimeExecutable: 'npx',
      // biome-ignore lint/suspicious/noTemplateCurlyInString: the editor fills it in
      runtimeArgs: ['course', 'debug', '${relativeFile}'],
      attachSimplePort: exercisePort,
      console: 'internalConsole',
      outputCapture: 'std',
      ...common,
    },
    { name: 'Attach to a waiting test', request: 'attach', port: exercisePort, ...common },
    {
      name: 'Attach to my cluster',
      request: 'attach',
      port: clusterPort,
      // A saved file makes a new cluster of all parts; VS Code comes back to it by itself.
      restart: true,
      ...common,
    },
  ],
};
