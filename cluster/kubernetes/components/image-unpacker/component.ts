import type { ImageFiles } from 'course/kit';
import { defineController } from '../../component.ts';
import { controllerRole } from '../roles.ts';

/**
 * Merges the layers of loaded images for the daemon. That's the container runtime's job in a real
 * cluster, so it goes on while a kubelet is stopped, and its failures aren't the kubelet's.
 */
export const component = defineController({
  name: 'image unpacker',
  parts: ['kubelet/image-store'],
  rank: 201,
  role: controllerRole('image-unpacker'),
  start: ({ parts }) => ({
    handleQuery: (layers) => parts['kubelet/image-store'].mergeLayers(layers as ImageFiles[]),
  }),
});
