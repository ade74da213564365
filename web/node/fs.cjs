// An in-memory file system, so that the course's code runs unchanged in a browser.
module.exports = require('memfs').fs;
