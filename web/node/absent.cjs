// An empty replacement for modules that are imported but never used in a browser.
module.exports = {};
