import { ControllerExpectations } from 'course/kit';

/** The expectations of a single ReplicaSet, which the picture can show and the user can turn off. */
export class VisibleExpectations extends ControllerExpectations {
  isOn = true;
  creations = 0;
  /** The keys of the Pods. */
  deletions: readonly string[] = [];

  override expectCreations(key: string, count: number): void {
    super.expectCreations(key, count);
    [this.creations, this.deletions] = [count, []];
  }

  override expectDeletions(key: string, children: readonly string[]): void {
    super.expectDeletions(key, children);
    [this.creations, this.deletions] = [0, [...children]];
  }

  override creationObserved(key: string): void {
    super.creationObserved(key);
    this.creations = Math.max(0, this.creations - 1);
  }

  override deletionObserved(key: string, child: string): void {
    super.deletionObserved(key, child);
    this.deletions = this.deletions.filter((each) => each !== child);
  }

  override satisfied(key: string): boolean {
    return !this.isOn || super.satisfied(key);
  }
}
