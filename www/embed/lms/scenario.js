// The run that this package shows: the part of a share link after #. To show another run, change
// this text before you upload the package.

globalThis.BIVOUAC_SCENARIO =
  'v=1&alg=om&n=4&t=2&rule=flat&tie=first' + '&title=Four%20generals%2C%20two%20traitors';
