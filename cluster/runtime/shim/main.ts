// The entry point of everything we run inside Pods: the shim and the built-in programs. There are
// many of these processes, so each loads only the module it needs.

// Use the umask of real containers. The daemon's is stricter, but other users can't look into a Pod
// anyway.
process.umask(0o022);

const [, , mode, options = '{}', ...args] = process.argv;
const parsedOptions = JSON.parse(options);
if (mode === 'web')
  import('./web/serve-web.ts').then(({ serveWeb }) => serveWeb(parsedOptions, args));
else if (mode === 'agnhost')
  import('./web/agnhost.ts').then(({ runAgnhost }) => runAgnhost(parsedOptions, args));
else if (mode === 'client')
  import('./clients/run-client.ts').then(({ runClient }) => runClient(args));
else if (mode === 'stress') import('./stress.ts').then(({ runStress }) => runStress(args));
else if (
  mode === 'bot' ||
  mode === 'clerk' ||
  mode === 'crowd' ||
  mode === 'importer' ||
  mode === 'surveyor'
)
  import('./api-clients/run-api-client.ts').then(({ runApiClient }) => runApiClient(mode));
else if (mode === 'lease-port')
  import('./leased-port.ts').then(({ leasePort }) => leasePort(args[0]!));
else import('./shim.ts').then(({ runShim }) => runShim(parsedOptions));
