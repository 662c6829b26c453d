// Global variables of scripts that are no modules.

/** What a package for learning platforms shows. `lms/scenario.js` sets it. */
declare var BIVOUAC_SCENARIO: string;
