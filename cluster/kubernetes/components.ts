import type { ComponentFacts } from './component.ts';
import { components as found } from './found/components.ts';
import { controllerManager } from './manager/controller-manager.ts';

/** All who talk to the apiserver, but people. */
export const components: readonly ComponentFacts[] = [controllerManager, ...found];
