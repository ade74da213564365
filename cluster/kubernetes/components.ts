import type { ComponentDefinition } from './component.ts';
import { components as generated } from './generated/components.ts';
import { controllerManager } from './manager/controller-manager.ts';

/** Every component that acts as a client of the apiserver. */
export const components: readonly ComponentDefinition[] = [controllerManager, ...generated];
