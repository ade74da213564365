import type { Volume, VolumeProjection } from 'course/kit';

const mode = { defaultMode: 0o644 };

/** A volume with all that its author left out. Settled by kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Volume and others. */
export function fillVolume(volume: Volume): Volume {
  const { configMap, secret, downwardAPI, projected, hostPath } = volume;
  if (Object.keys(volume).every((name) => name === 'name')) return { ...volume, emptyDir: {} };
  return {
    ...volume,
    ...(configMap && { configMap: { ...mode, ...configMap } }),
    ...(secret && { secret: { ...mode, ...secret } }),
    ...(downwardAPI && { downwardAPI: { ...mode, ...downwardAPI } }),
    ...(hostPath && { hostPath: { type: '', ...hostPath } }),
    ...(projected && {
      projected: { ...mode, ...projected, sources: (projected.sources ?? []).map(fillProjection) },
    }),
  };
}

function fillProjection(projection: VolumeProjection): VolumeProjection {
  const { serviceAccountToken } = projection;
  if (!serviceAccountToken) return projection;
  return { serviceAccountToken: { expirationSeconds: 3600, ...serviceAccountToken } };
}
