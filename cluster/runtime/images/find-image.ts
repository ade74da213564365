import { imageName } from '#small-cluster';
import { tagOf } from '../shim/web/site.ts';
import { type Image, images } from './images.ts';
import { installCommand } from './install-command.ts';

/** The supplied image of this name. Registry and folders do not matter: `registry.k8s.io/echoserver:1.10` is `echoserver`. */
export function findImage(reference: string): Image | undefined {
  const name = imageName(reference);
  return images.find(({ names }) => names.includes(name));
}

/** Why a container cannot have its image; undefined if it can. `has` says whether this computer has a program. */
export function explainMissingImage(
  reference: string,
  has: (program: string) => boolean,
): string | undefined {
  const image = findImage(reference);
  if (!image) {
    const names = images.flatMap((each) => each.names).join(', ');
    return `there is no image "${reference}" in this cluster. It has ${names}.`;
  }
  const tag = tagOf(reference);
  if (tag && image.hasTag && !image.hasTag(tag))
    return `failed to pull and unpack image "${reference}": failed to resolve reference "${reference}": ${reference}: not found`;
  const needs = typeof image.runs === 'object' && 'needs' in image.runs && image.runs.needs;
  if (needs && !has(needs.program))
    return `the image "${reference}" is the program ${needs.program} of this computer, which is not installed. Install it, for example with: ${installCommand({ apt: needs.package, brew: needs.brew ?? needs.package })}`;
  return undefined;
}
