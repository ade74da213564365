import { getBaseLayer } from '../images/base-layer.ts';
import { clientFiles } from '../images/client-files.ts';
import { containerCommand } from '../images/container-command.ts';
import { explainStartError } from '../images/find-image.ts';
import type { Image } from '../images/image.ts';
import { imageFiles, layerFiles } from '../images/image-files.ts';
import {
  listServedPorts,
  listServedUdpPorts,
  listWildcardPorts,
  runsBuiltInServer,
} from '../images/served-ports.ts';
import type { PodEnvironment } from '../isolation/pod-environment.ts';
import { dataPrefix } from '../shim/container-env.ts';
import { getImageTag } from '../shim/web/site.ts';
import type { ContainerImage, ContainerPlan, ImageContext } from './container-image.ts';
import { resolveContainerUser } from './container-user.ts';

/** Runs one of the course's substitutes, with the host's programs. */
export function createSuppliedImage(
  image: Image,
  context: ImageContext,
  environment: PodEnvironment,
): ContainerImage {
  const { container } = context;
  const tcp = listServedPorts(container);
  return {
    ports: {
      tcp,
      udp: listServedUdpPorts(container),
      wildcard: listWildcardPorts(container),
      awaited: runsBuiltInServer(container) ? tcp[0] : undefined,
    },
    prepare: async () => planContainer(image, context, environment),
    explainStartError: (message) => explainStartError(message, container.image ?? ''),
    release() {},
  };
}

function planContainer(
  image: Image,
  context: ImageContext,
  environment: PodEnvironment,
): ContainerPlan {
  const { container, hostname, ip } = context;
  const { name, image: reference = '', workingDir: folder = '/' } = container;
  const env = environment.getEnv(name, container.env ?? []);
  const variables = (container.env ?? []).map((each) => each.name);
  const builtInCommand = findBuiltInCommand(image, context, environment);
  const client = environment.getBuiltInCommand(
    'client',
    { image: reference },
    { container: name, ip },
  );
  const inScript = ([, ...args]: readonly string[]) => [environment.nodeLauncher, ...args];
  const files = [
    { path: '/etc/hostname', text: `${hostname}\n` },
    ...clientFiles(environment.clientFolder, inScript(client), environment.hasProgram, variables),
    ...layerFiles(getBaseLayer(reference)),
    ...imageFiles(image, inScript(builtInCommand), variables),
    ...environment.createWrappers(image, ip),
  ];
  const user = resolveContainerUser(container, image);
  const isBuiltIn = (command: readonly string[]) =>
    builtInCommand.length > 0 && builtInCommand.every((word, i) => word === command[i]);
  return {
    image: { files },
    user,
    getIdentity: (command) => ({
      user,
      env: isBuiltIn(command) ? passAsData(env, variables) : env,
    }),
    command: containerCommand(container, image, builtInCommand, env),
    folder,
    stopSignal: image.stopSignal,
  };
}

function passAsData(env: Record<string, string>, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    Object.entries(env).map(([name, value]) => [
      names.includes(name) ? dataPrefix + name : name,
      value,
    ]),
  );
}

/**
 * Returns the command line of the built-in program that substitutes for the image's real
 * software, or an empty array if it has none.
 */
function findBuiltInCommand(
  { runs }: Image,
  { container, ip }: ImageContext,
  environment: PodEnvironment,
): string[] {
  const { name, image = '' } = container;
  const context = { container: name, ip };
  if (typeof runs === 'string') return environment.getBuiltInCommand(runs, { image }, context);
  if (!('site' in runs)) return [];
  const pages =
    typeof runs.pages === 'function' ? runs.pages(getImageTag(image), container) : runs.pages;
  const options = {
    image,
    site: runs.site,
    ...(runs.greeting && { greeting: runs.greeting }),
    ...(pages && { pages }),
    ...(runs.layout && { layout: runs.layout }),
    ports: listServedPorts(
      runsBuiltInServer(container) ? container : { ...container, command: undefined as never },
    ),
  };
  return environment.getBuiltInCommand('web', options, context);
}
