// Builds a container image of this directory, and saves it as image.tar:
//
//     node build.js shipyard:1
//
// An image is only some tar files, called layers, and a JSON file that says how to run them.
// So all you need is Node.js and GNU tar. This script is yours to edit.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

const here = import.meta.dirname;
const name = process.argv[2];
if (!name) {
  console.error('Name the image, for example: node build.js shipyard:1');
  process.exit(2);
}

// The files that stay out of the image, as in a .dockerignore. Archives always do.
const ignored = ['build.js', '.gitignore'];

// Each build step becomes a layer. The comments show the same steps in a Dockerfile.
const layers = [
  tar(readNode()), // FROM node
  tar(readApp()), // COPY . /app
  tar({ '/app/.wh..env': '' }), // RUN rm /app/.env
];

const config = {
  os: 'linux',
  architecture: process.arch === 'x64' ? 'amd64' : process.arch,
  config: {
    Cmd: ['node', '/app/server.js'],
    ExposedPorts: { '8080/tcp': {} },
    Env: ['PATH=/usr/local/bin', `LD_LIBRARY_PATH=${listLibraryDirs().join(':')}`],
  },
  rootfs: { type: 'layers', diff_ids: layers.map(digest) },
};

// The archive has the format of `docker save`, whose manifest says which file is which.
const layerFiles = Object.fromEntries(layers.map((layer, i) => [`layer-${i + 1}.tar`, layer]));
const manifest = [{ RepoTags: [name], Config: 'config.json', Layers: Object.keys(layerFiles) }];
const archive = tar({
  ...layerFiles,
  'config.json': JSON.stringify(config, null, 2),
  'manifest.json': JSON.stringify(manifest, null, 2),
});
fs.writeFileSync(join(here, 'image.tar'), archive);
console.log(`Saved ${name} as ${join(here, 'image.tar')}`);

/** Returns the files of this directory, by their path in the image. */
function readApp() {
  const files = {};
  for (const file of fs.readdirSync(here)) {
    const path = join(here, file);
    if (ignored.includes(file) || file.endsWith('.tar') || !fs.statSync(path).isFile()) continue;
    files[`/app/${file}`] = fs.readFileSync(path);
  }
  return files;
}

/** Returns this computer's Node.js and what it needs, because a container sees only its image. */
function readNode() {
  const files = { '/usr/local/bin/node': fs.readFileSync(process.execPath) };
  for (const path of [...listLibraries(), ...listExternalModules()]) {
    files[path] = fs.readFileSync(path);
  }
  return files;
}

/** Lists the shared libraries that Node.js has loaded, such as the C library. */
function listLibraries() {
  const { sharedObjects } = process.report.getReport();
  return sharedObjects.filter((path) => path.startsWith('/')).map((path) => resolve(path));
}

function listLibraryDirs() {
  return [...new Set(listLibraries().map(dirname))];
}

/** Some Linux distributions keep a few of Node's own modules in separate files. */
function listExternalModules() {
  const { defines = [] } = process.config.target_defaults;
  return defines.flatMap((each) => /^NODE_SHARED_BUILTIN_\w+=(.+)/.exec(each)?.[1] ?? []);
}

/** Takes the contents of some files, by path, and returns a tar archive of them. */
function tar(files) {
  const dir = fs.mkdtempSync(join(tmpdir(), 'layer-'));
  try {
    for (const [path, contents] of Object.entries(files)) {
      fs.mkdirSync(dirname(join(dir, path)), { recursive: true });
      fs.writeFileSync(join(dir, path), contents);
    }
    // With a fixed order, time, owner and mode, the same files always have the same digest.
    const fixed = ['--sort=name', '--mtime=@0', '--owner=0', '--group=0', '--mode=755'];
    const args = ['-cf', '-', '--format=gnu', ...fixed, '--', ...fs.readdirSync(dir).sort()];
    return execFileSync('tar', args, { cwd: dir, maxBuffer: Infinity });
  } finally {
    fs.rmSync(dir, { recursive: true });
  }
}

function digest(layer) {
  return `sha256:${createHash('sha256').update(layer).digest('hex')}`;
}
