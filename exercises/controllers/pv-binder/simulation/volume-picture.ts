import { Canvas, type Line, type Tone } from '#simulation';
import { type Claim, refersToClaim, type Volume } from './part.ts';

const [phaseColumn, arrowColumn, claimColumn] = [15, 27, 37];

/** Draws a row for each volume and its claim, followed by the claims that have no volume. */
export function drawVolumes(volumes: readonly Volume[], claims: readonly Claim[]): Line[] {
  const canvas = new Canvas();
  canvas.put(1, 0, 'volume', 'dim');
  canvas.put(claimColumn, 0, 'claim', 'dim');
  for (const [index, volume] of volumes.entries()) {
    const { name } = volume.metadata;
    const boundClaim =
      claims.find((claim) => refersToClaim(volume, claim)) ??
      claims.find(({ spec }) => spec?.volumeName === name);
    canvas.put(1, index + 1, name, 'strong');
    canvas.put(9, index + 1, volume.spec?.capacity?.storage ?? '');
    canvas.put(phaseColumn, index + 1, volume.status?.phase ?? '', toneOf(volume));
    if (boundClaim) drawBinding(canvas, index + 1, volume, boundClaim);
    else if (volume.spec?.claimRef)
      canvas.put(arrowColumn, index + 1, `─────▶    ${volume.spec.claimRef.name}, deleted`, 'dim');
  }
  const unbound = claims.filter(
    (claim) => !claim.spec?.volumeName && !volumes.some((volume) => refersToClaim(volume, claim)),
  );
  for (const [index, claim] of unbound.entries())
    drawClaim(canvas, volumes.length + 1 + index, claim);
  return canvas.lines();
}

function drawBinding(canvas: Canvas, row: number, volume: Volume, claim: Claim): void {
  const refersToVolume = claim.spec?.volumeName === volume.metadata.name;
  const isFullyBound = refersToVolume && refersToClaim(volume, claim);
  const arrow = isFullyBound ? '◀─────▶' : refersToVolume ? '◀──────' : '──────▶';
  canvas.put(arrowColumn, row, arrow, isFullyBound ? 'good' : 'warn');
  drawClaim(canvas, row, claim);
}

function drawClaim(canvas: Canvas, row: number, { metadata, spec, status }: Claim): void {
  canvas.put(claimColumn, row, metadata.name, 'strong');
  canvas.put(claimColumn + 10, row, `wants ${spec?.resources?.requests?.storage}`);
  const phase = status?.phase ?? 'Pending';
  canvas.put(claimColumn + 22, row, phase, phase === 'Bound' ? 'good' : 'dim');
}

function toneOf({ status }: Volume): Tone {
  return status?.phase === 'Bound' ? 'good' : status?.phase === 'Released' ? 'warn' : 'dim';
}
