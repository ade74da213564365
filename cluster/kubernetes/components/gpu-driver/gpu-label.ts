/** The node label that says how many simulated GPUs a node has. */
export const gpuLabel = 'course/gpus';

export const maxGpus = 16;

/** Returns undefined unless the text is a number from 0 to `maxGpus`. */
export function readGpuCount(text: string): number | undefined {
  return /^\d+$/.test(text) && Number(text) <= maxGpus ? Number(text) : undefined;
}

export const noDevicesHint = `This cluster has no devices. To simulate GPUs of the class gpu.example.com, run: kubectl label nodes --all --overwrite ${gpuLabel}=4`;
