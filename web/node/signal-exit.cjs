// A no-op, because a page receives no signals. Dependencies use both the default and the named
// export.
const onExit = () => () => {};
module.exports = Object.assign(onExit, { onExit });
