import type { DownwardAPIProjection, Volume, VolumeProjection } from 'course/kit';
import { defaultFieldRef } from './default-container.ts';

const mode = { defaultMode: 0o644 };

/**
 * Applies the defaults for a Pod's volume.
 * Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Volume and others.
 */
export function defaultVolume(volume: Volume): Volume {
  const { configMap, secret, downwardAPI, projected, hostPath, ephemeral } = volume;
  const claim = ephemeral?.volumeClaimTemplate;
  if (Object.keys(volume).every((name) => name === 'name')) return { ...volume, emptyDir: {} };
  return {
    ...volume,
    ...(configMap && { configMap: { ...mode, ...configMap } }),
    ...(secret && { secret: { ...mode, ...secret } }),
    ...(downwardAPI && { downwardAPI: { ...mode, ...defaultDownwardApiFiles(downwardAPI) } }),
    ...(hostPath && { hostPath: { type: '', ...hostPath } }),
    ...(claim && {
      ephemeral: {
        volumeClaimTemplate: { ...claim, spec: { volumeMode: 'Filesystem', ...claim.spec } },
      },
    }),
    ...(projected && {
      projected: {
        ...mode,
        ...projected,
        sources: (projected.sources ?? []).map(defaultProjection),
      },
    }),
  };
}

function defaultProjection(projection: VolumeProjection): VolumeProjection {
  const { serviceAccountToken: token, downwardAPI } = projection;
  return {
    ...projection,
    ...(token && { serviceAccountToken: { expirationSeconds: 3600, ...token } }),
    ...(downwardAPI && { downwardAPI: defaultDownwardApiFiles(downwardAPI) }),
  };
}

function defaultDownwardApiFiles(source: DownwardAPIProjection): DownwardAPIProjection {
  return source.items ? { ...source, items: source.items.map(defaultFieldRef) } : source;
}
