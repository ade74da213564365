/// <reference lib="dom" />

/** Tells the stylesheet which simulations are on screen, so that no sticky bar covers them. */
export function uncoverSimulations(hosts: Iterable<HTMLElement>): void {
  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries)
      target.toggleAttribute('data-on-screen', isIntersecting);
  });
  for (const host of hosts) observer.observe(host);
}
