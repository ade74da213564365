// All that runs in Pods and is ours, in one file: a Pod's keeper, and the supplied programs. Each process loads only its own part,
// because there are many of them.

// As in real containers. The cluster's own program lets others read nothing, and they cannot look into a Pod.
process.umask(0o022);

const [, , what, options = '{}', ...words] = process.argv;
const given = JSON.parse(options);
if (what === 'web') import('./web/serve-web.ts').then(({ serveWeb }) => serveWeb(given, words));
else if (what === 'agnhost')
  import('./web/agnhost.ts').then(({ runAgnhost }) => runAgnhost(given, words));
else if (what === 'client')
  import('./clients/run-client.ts').then(({ runClient }) => runClient(words));
else if (what === 'stress') import('./stress.ts').then(({ runStress }) => runStress(words));
else if (what === 'lease-port')
  import('./leased-port.ts').then(({ leasePort }) => leasePort(words[0]!));
else import('./shim.ts').then(({ keepPod }) => keepPod(given));
