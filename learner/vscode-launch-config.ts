/** The port where `course debug` waits for a debugger. It's Node's default inspector port. */
export const exerciseDebugPort = 9229;
/** The port where a live cluster accepts a debugger. */
export const clusterDebugPort = 9230;

const sharedConfig = {
  type: 'node',
  // Without this, VS Code misses breakpoints in code that runs immediately.
  pauseForSourceMap: true,
  skipFiles: ['<node_internals>/**'],
};

/** The workspace's `.vscode/launch.json`, which configures F5 in VS Code and its forks. */
export const vscodeLaunchConfig = {
  version: '0.2.0',
  configurations: [
    {
      name: 'Debug this exercise',
      request: 'launch',
      runtimeExecutable: 'npx',
      // biome-ignore lint/suspicious/noTemplateCurlyInString: VS Code substitutes this variable
      runtimeArgs: ['course', 'debug', '${relativeFile}'],
      attachSimplePort: exerciseDebugPort,
      console: 'internalConsole',
      outputCapture: 'std',
      ...sharedConfig,
    },
    {
      name: 'Attach to a waiting test',
      request: 'attach',
      port: exerciseDebugPort,
      ...sharedConfig,
    },
    {
      name: 'Attach to my cluster',
      request: 'attach',
      port: clusterDebugPort,
      // Saving a file restarts all of the cluster's parts, so VS Code must reattach automatically.
      restart: true,
      ...sharedConfig,
    },
  ],
};
