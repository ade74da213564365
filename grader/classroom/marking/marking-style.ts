/** What the marking page adds to the style of the class's pages. Made for a laptop: list, code and verdict beside each other. */
export const markingStyle = `
body { max-width: none; padding: 0; height: 100vh; overflow: hidden; } #app { height: 100%; display: grid; grid-template: auto minmax(0, 1fr) auto / 15rem minmax(0, 1fr) 24rem; }
#app > header { grid-column: 1 / -1; display: flex; gap: .5rem 1rem; align-items: center; flex-wrap: wrap; padding: .5rem .9rem; border-bottom: 1px solid var(--line); } #app h1 { font-size: 1.05rem; margin: 0; }
#app > nav, #app > main, #app > aside { overflow: auto; min-height: 0; } #app > nav { border-right: 1px solid var(--line); } #app > aside { border-left: 1px solid var(--line); padding: .6rem .9rem; }
#app > footer { grid-column: 1 / -1; padding: .3rem .9rem; border-top: 1px solid var(--line); min-height: 2.1rem; }
nav ul { list-style: none; margin: 0; padding: 0; } nav button { all: unset; box-sizing: border-box; display: flex; justify-content: space-between; gap: .5rem; width: 100%; padding: .3rem .9rem; cursor: pointer; overflow-wrap: anywhere; }
nav button .quiet { white-space: nowrap; } nav button[aria-current=true] { background: var(--soft); box-shadow: inset 3px 0 var(--bar); } button:focus-visible, input:focus-visible, textarea:focus-visible, select:focus-visible { outline: 2px solid var(--bar); outline-offset: -2px; }
ol.code { list-style: none; margin: 0; padding: .4rem 0; font: .82rem/1.5 ui-monospace, monospace; } ol.code .line { all: unset; box-sizing: border-box; display: grid; grid-template-columns: 3.2rem minmax(0, 1fr); width: 100%; cursor: pointer; white-space: pre-wrap; overflow-wrap: anywhere; tab-size: 2; }
ol.code .line > span:first-child { color: var(--quiet); text-align: right; padding-right: .8rem; user-select: none; } ol.code .line:hover, ol.code .line:focus-visible { background: var(--soft); }
.note { margin: .2rem .9rem .5rem 3.2rem; font: .95rem/1.45 system-ui, sans-serif; background: color-mix(in srgb, var(--warn) 14%, transparent); border-left: 3px solid var(--warn); padding: .35rem .6rem; white-space: pre-line; overflow-wrap: anywhere; }
.note textarea { width: 100%; min-height: 4.2rem; font: inherit; color: inherit; background: var(--paper); border: 1px solid var(--line); border-radius: 4px; padding: .35rem; }
aside table input[inputmode] { width: 4.2rem; } .wide { width: 100%; } aside tbody td { border-bottom: 0; } aside tbody { border-bottom: 1px solid var(--line); } aside .reason td { padding-top: 0; } aside .reason label { display: block; margin-top: .3rem; } aside p:empty { display: none; }
 input, select, textarea, aside button, header button, .note button { font: inherit; color: inherit; background: var(--paper); border: 1px solid var(--line); border-radius: 4px; padding: .15rem .45rem; } aside button, header button, .note button { cursor: pointer; background: var(--soft); }
aside h2 { margin-top: .3rem; } aside th, aside td { white-space: normal; padding: .3rem .4rem; } aside pre { font-size: .78rem; white-space: pre-wrap; overflow-wrap: anywhere; } kbd { border: 1px solid var(--line); border-radius: 4px; padding: 0 .3rem; font-size: .85em; }
`;
