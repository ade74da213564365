import type { Call, Mismatch, Scene, StandaloneStage } from '#scene';
import type { CallPicture, ClusterPicture } from '#simulation';
import type { SceneListener } from './perform-scene.ts';
import type { SceneConnection } from './scene-connection.ts';

/** Plays the part of a scene that doesn't need a cluster. */
export function performStandalone(
  standalone: NonNullable<Scene['standalone']>,
  callFile: SceneConnection['call'],
  { emit }: SceneListener,
): Promise<Mismatch | undefined> {
  let transform = (base: ClusterPicture) => base;
  let calls: Call[] = [];
  const draw = (call?: CallPicture) => ({
    ...transform({ parts: [], nodes: [], waiting: [] }),
    call,
  });
  const stage: StandaloneStage = {
    draw(next) {
      transform = next;
    },
    narrate: (text, arrow) => emit({ kind: 'seen', text, picture: draw(arrow) }),
    async step(text, ...commands) {
      calls = [];
      emit({ kind: 'step', text, commands, picture: draw() });
    },
    async call(exercise, name, ...args) {
      calls.push({ exercise, name, args, wrote: [], ...(await callFile(exercise, name, args)) });
      return calls.at(-1)!;
    },
    async show(name, summarize) {
      for (const call of calls as Parameters<typeof summarize>[0][]) {
        const summary = call.name === name && summarize(call);
        if (!summary) continue;
        const { arrow, ...labels } = summary;
        const { exercise, stoodIn } = call;
        const fallbackInfo = stoodIn?.length ? { stoodIn } : {};
        emit({ kind: 'call', exercise, ...labels, ...fallbackInfo, picture: draw(arrow) });
        return call;
      }
      throw new Error(`${name} was never called`);
    },
  };
  return standalone(stage);
}
