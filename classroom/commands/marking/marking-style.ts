/**
 * The marking page's CSS, added to the styles shared by all class pages. It's laid out for a
 * laptop, with the student list, code and results side by side. Icons are drawn in CSS, so they
 * need no font.
 */
export const markingStyle = `
:root { --keyword: #b3261e; --string: #0a5c36; --number: #0550ae; --title: #6f36c5; --type: #8a4600; }
@media (prefers-color-scheme: dark) { :root { --keyword: #ff8f87; --string: #8ddb9c; --number: #79c0ff; --title: #d2a8ff; --type: #ffb672; } }
.hljs-keyword { color: var(--keyword); } .hljs-string, .hljs-regexp { color: var(--string); } .hljs-number, .hljs-literal, .hljs-attr, .hljs-variable { color: var(--number); }
.hljs-title { color: var(--title); } .hljs-title.class_, .hljs-built_in, .hljs-type { color: var(--type); } .hljs-comment, .hljs-doctag, .hljs-meta { color: var(--quiet); }

body { max-width: none; padding: 0; height: 100vh; overflow: hidden; font-size: 14px; } #app { height: 100%; display: grid; grid-template: auto minmax(0, 1fr) auto / clamp(11rem, 19vw, 18rem) minmax(0, 1fr) clamp(17rem, 31vw, 32rem); }
#app > header { grid-column: 1 / -1; display: flex; gap: .5rem; align-items: center; padding: .5rem .9rem; border-bottom: 1px solid var(--line); background: var(--soft); } #app h1 { font-size: 1.05rem; margin: 0 .5rem 0 0; max-width: 20vw; }
header select { max-width: 22vw; } header b { flex: 1; padding: 0 .5rem; } header button { flex: none; } .name { min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
@media (width < 1100px) { #app h1 { display: none; } }
#app > main, #app > aside, nav ul { overflow: auto; min-height: 0; } #app > main { scroll-padding-top: 2.5rem; } #app > aside { border-left: 1px solid var(--line); padding: .6rem .9rem; overflow-wrap: break-word; container-type: inline-size; scroll-padding-top: 4rem; }
#app > footer { grid-column: 1 / -1; padding: .3rem .9rem; border-top: 1px solid var(--line); background: var(--soft); } footer > span { display: block; min-height: 1.5em; } footer div { display: flex; flex-wrap: wrap; gap: .1rem .9rem; font-size: .85em; }
kbd { border: 1px solid var(--line); border-radius: 4px; padding: 0 .3rem; margin-right: .25rem; color: var(--ink); background: var(--paper); }
input, select, textarea, aside button, header button, .note button { font: inherit; color: inherit; background: var(--paper); border: 1px solid var(--line); border-radius: 6px; padding: .25rem .55rem; } button { cursor: pointer; } aside button { background: var(--soft); }
textarea { display: block; width: 100%; min-height: 4.6rem; resize: vertical; } :is(button, input, textarea, select):focus-visible, nav li button:focus-visible { outline: 2px solid var(--bar); outline-offset: -2px; } .warn:empty { display: none; }

.state { display: inline-grid; place-content: center; width: 1em; height: 1em; border: 1.5px solid transparent; border-radius: 50%; } .state.unmarked, header .state { border-color: var(--quiet); } header button { display: flex; align-items: center; gap: .4rem; }
.state::after { content: ''; width: .28em; height: .52em; margin-top: -.12em; border: solid transparent; border-width: 0 2px 2px 0; rotate: 45deg; }
.state.marked, [aria-pressed=true] .state { background: var(--good); border-color: var(--good); } .state.marked::after, [aria-pressed=true] .state::after { border-color: var(--paper); }

#app > nav { display: flex; flex-direction: column; min-height: 0; border-right: 1px solid var(--line); } nav > div { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: .4rem .6rem; align-items: center; padding: .6rem .9rem; border-bottom: 1px solid var(--line); }
nav input, nav select { grid-column: 1 / -1; min-width: 0; } progress { appearance: none; width: 100%; height: .4rem; border: 0; border-radius: 1rem; overflow: hidden; background: var(--line); } ::-webkit-progress-bar { background: none; } ::-webkit-progress-value { background: var(--good); } ::-moz-progress-bar { background: var(--good); }
nav ul { list-style: none; margin: 0; padding: 0; } nav button { all: unset; box-sizing: border-box; display: grid; grid-template-columns: auto minmax(0, 1fr) auto; gap: 0 .5rem; align-items: center; width: 100%; padding: .3rem .9rem; cursor: pointer; white-space: nowrap; font-variant-numeric: tabular-nums; }
nav ul ul button { padding-left: 2.1rem; } nav .name { white-space: normal; } nav small { grid-column: 2 / -1; white-space: normal; } nav button:hover { background: var(--soft); } nav button[aria-current=true] { background: color-mix(in srgb, var(--bar) 14%, transparent); box-shadow: inset 3px 0 var(--bar); }

.legend { position: sticky; top: 0; max-width: none; margin: 0; padding: .35rem .9rem; font-size: .85em; background: var(--paper); border-bottom: 1px solid var(--line); } .legend .own { padding: .1rem .5rem .1rem .7rem; margin-right: .6rem; color: var(--ink); }
ol.code { list-style: none; margin: 0; padding: .4rem 0; font: .8rem/1.55 ui-monospace, monospace; } .line { all: unset; box-sizing: border-box; display: grid; grid-template-columns: 3.2rem minmax(0, 1fr); width: 100%; cursor: pointer; white-space: pre-wrap; overflow-wrap: anywhere; tab-size: 2; }
.own { background: color-mix(in srgb, var(--good) 8%, transparent); box-shadow: inset 4px 0 var(--good); } .line > span:first-child { color: var(--quiet); text-align: right; padding-right: .8rem; user-select: none; } .line:hover, .line:focus { background: color-mix(in srgb, var(--bar) 14%, transparent); }
.note { margin: .2rem .9rem .5rem 3.2rem; font: .9rem/1.45 system-ui, sans-serif; background: color-mix(in srgb, var(--warn) 14%, transparent); border-left: 3px solid var(--warn); padding: .4rem .6rem; white-space: pre-line; overflow-wrap: anywhere; } .note textarea { margin-bottom: .4rem; } .note select { max-width: 70%; }

aside h2 { margin: .2rem 0 0; font-size: 1.3rem; } aside h3 { margin: 1.1rem 0 .3rem; font-size: .9rem; } aside h3 small { font-weight: 400; } aside pre { margin: .3rem 0; padding: .5rem .6rem; font-size: .75rem; white-space: pre-wrap; } aside ol { margin: 0; padding: 0; list-style: none; } aside li { margin: .4rem 0; } aside li small { display: block; }
aside .cause { font-size: .8rem; border: 0; border-left: 4px solid var(--warn); border-radius: 0; background: color-mix(in srgb, var(--warn) 14%, transparent); }
aside td { white-space: normal; padding: .3rem .4rem .3rem 0; border-bottom: 0; vertical-align: middle; } aside td + td { width: 1%; white-space: nowrap; text-align: right; color: var(--quiet); } aside td:last-child { padding-right: 0; color: inherit; } aside tbody { border-bottom: 1px solid var(--line); }
.team:not([hidden]) { display: block; position: sticky; top: -.6rem; margin: -.6rem -.9rem .5rem; padding: .4rem .9rem; background: var(--soft); border-bottom: 1px solid var(--line); } .team small { display: block; }
@container (width < 24rem) { aside tr:not(.reason) { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; padding: .3rem 0; } aside tr:not(.reason) td { width: auto; padding: 0; text-align: left; } aside td:nth-child(3) { grid-area: 1 / 2 / 3; } }
.extension { display: flex; flex-wrap: wrap; gap: .3rem .7rem; align-items: center; } .extension input { width: 9rem; }
aside input[inputmode] { width: 4rem; text-align: right; } .wide { width: 100%; } aside .reason td { padding-top: 0; } aside .reason label:not([hidden]) { display: block; margin-top: .3rem; }
aside tbody + tbody:not(:has(:is(input[inputmode], .wide):not(:placeholder-shown), .warn:not(:empty))) .reason { display: none; }
`;
