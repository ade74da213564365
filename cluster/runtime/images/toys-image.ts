import type { Container } from 'course/kit';
import { manifestOf } from '../../kubernetes/node/images/manifest.ts';
import type { Image } from './image.ts';

const versions = ['1', '2'];

/** The shop of the goal `toy-shop`. As with a real image, its digest decides what it serves. */
export const toysImage: Image = {
  names: ['course-toys'],
  runs: { site: 'pages', pages: getPage, ports: [8080] },
  hasTag: (tag) => versions.includes(tag),
};

/** Returns the digest that a node resolves this version's tag to. */
export function getToysDigest(version: string): string {
  return manifestOf(`docker.io/library/course-toys:${version}`).digest;
}

function getPage(tag: string, { image = '', env = [] }: Container): string {
  const digest = image.split('@')[1] ?? getToysDigest(tag);
  const version = versions.find((each) => getToysDigest(each) === digest) ?? 'unknown';
  const hasDiscount = env.some(({ name, value }) => name === 'DISCOUNT' && Number(value) > 0);
  return `Toy shop, version ${version}.${hasDiscount ? ' Everything is $(DISCOUNT)% off!' : ''}\n`;
}
