/**
 * Limits cardinality, because users choose label values such as webhook names. Any further series
 * are merged into one with all labels set to `other`.
 */
const maxSeries = 1000;

/** A metric, which holds a number or a histogram for each combination of label values. */
export class Metric<Label extends string = string> {
  readonly #series = new Map<string, { values: string[]; sum: number; counts: number[] }>();
  readonly #name: string;
  readonly #labels: readonly Label[];
  readonly #buckets: readonly number[];

  constructor(name: string, labels: readonly Label[], buckets: readonly number[] = []) {
    this.#name = name;
    this.#labels = labels.toSorted();
    this.#buckets = buckets;
  }

  /** Adds to a counter or gauge. Adding 0 creates the series, which works for histograms too. */
  add(labels: Record<Label, string>, amount = 1): void {
    this.#getSeries(labels).sum += amount;
  }

  /** Records a value in a histogram. */
  observe(labels: Record<Label, string>, value: number): void {
    const series = this.#getSeries(labels);
    const bucket = this.#buckets.findIndex((upperBound) => value <= upperBound);
    series.counts[bucket < 0 ? this.#buckets.length : bucket]!++;
    series.sum += value;
  }

  clear(): void {
    this.#series.clear();
  }

  lines(): string[] {
    return [...this.#series.keys()].sort().flatMap((key) => {
      const { values, sum, counts } = this.#series.get(key)!;
      const pairs = this.#labels.map(
        (label, index) => `${label}="${escapeLabelValue(values[index]!)}"`,
      );
      const line = (suffix: string, value: number, labelPairs = pairs) =>
        `${this.#name}${suffix}${labelPairs.length > 0 ? `{${labelPairs.join(',')}}` : ''} ${value}`;
      if (this.#buckets.length === 0) return line('', sum);
      let total = 0;
      const buckets = counts.map((count, index) => {
        total += count;
        return line('_bucket', total, [...pairs, `le="${formatBound(this.#buckets[index])}"`]);
      });
      return [...buckets, line('_sum', sum), line('_count', total)];
    });
  }

  #getSeries(labels: Record<Label, string>) {
    const requested = this.#labels.map((label) => labels[label]);
    const existing = this.#series.get(requested.join('\0'));
    if (existing) return existing;
    const values = this.#series.size < maxSeries ? requested : requested.map(() => 'other');
    const key = values.join('\0');
    const counts = [...this.#buckets.map(() => 0), 0];
    if (!this.#series.has(key)) this.#series.set(key, { values, sum: 0, counts });
    return this.#series.get(key)!;
  }
}

/**
 * Holds the metrics for `/metrics` and renders them in the Prometheus text format 0.0.4.
 * Registering a name again returns the existing metric.
 */
export class Registry {
  readonly #metrics = new Map<string, { head: string; metric: Metric; refresh?: () => void }>();

  counter<Label extends string>(name: string, help: string, labels: readonly Label[]) {
    return this.#register('counter', name, help, new Metric(name, labels));
  }

  /** Registers a gauge. If `read` is provided, its result replaces all series on every scrape. */
  gauge<Label extends string>(
    name: string,
    help: string,
    labels: readonly Label[],
    read?: () => Iterable<readonly [Record<Label, string>, number]>,
  ) {
    const metric = this.#register('gauge', name, help, new Metric(name, labels));
    if (read)
      this.#metrics.get(name)!.refresh = () => {
        metric.clear();
        for (const [labelValues, value] of read()) metric.add(labelValues, value);
      };
    return metric;
  }

  histogram<Label extends string>(
    name: string,
    help: string,
    labels: readonly Label[],
    buckets: readonly number[],
  ) {
    return this.#register('histogram', name, help, new Metric(name, labels, buckets));
  }

  text(): string {
    const lines = [...this.#metrics.keys()].sort().flatMap((name) => {
      const { head, metric, refresh } = this.#metrics.get(name)!;
      refresh?.();
      const samples = metric.lines();
      return samples.length > 0 ? [head, ...samples] : [];
    });
    return lines.map((line) => `${line}\n`).join('');
  }

  #register<Label extends string>(type: string, name: string, help: string, metric: Metric<Label>) {
    const head = `# HELP ${name} ${help}\n# TYPE ${name} ${type}`;
    if (!this.#metrics.has(name)) this.#metrics.set(name, { head, metric });
    return this.#metrics.get(name)!.metric as Metric<Label>;
  }
}

/** Formats a bucket bound as Go does, because queries compare `le` as a string. */
function formatBound(upperBound: number | undefined): string {
  if (upperBound === undefined) return '+Inf';
  return upperBound > 0 && upperBound < 1e-4
    ? upperBound.toExponential().replace(/-(\d)$/, '-0$1')
    : String(upperBound);
}

function escapeLabelValue(value: string): string {
  return value.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n');
}
