import type { Scene } from '#scene';

/** The ID of the final scene. Every other scene uses its exercise's ID. */
export const finaleId = 'finale';

/**
 * Loads a scene's module. The bundler includes every exercise's scene.ts. In the finale, the
 * reference solutions stand in for the exercises in `references`.
 */
export async function loadScene(id: string, references: readonly string[] = []): Promise<Scene> {
  if (id === finaleId) return (await import('./finale.ts')).createFinale(references);
  const [component, name] = id.split('/');
  return (await import(`../../exercises/${component}/${name}/scene.ts`)).scene;
}
