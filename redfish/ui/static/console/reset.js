// Notices a reboot on the screen. A guest that reboots by itself keeps its VMI and its VNC connection, and KubeVirt
// reports nothing. But firmware, boot loaders and kernels mostly clear the screen or change its size as they start.

const intervalMs = 100;
/** Leaves room for the cursor of a text mode. */
const maxBlankPixels = 32;

/**
 * Calls onReset when the screen goes blank or changes its size, until the returned function is called.
 * @param {HTMLCanvasElement} canvas @param {() => void} onReset
 */
export function watchForReset(canvas, onReset) {
  const { width, height } = canvas;
  let wasBlank = isBlank(canvas); // a screen saver ends with the first key
  const timer = setInterval(() => {
    const isBlankNow = isBlank(canvas);
    if (canvas.width !== width || canvas.height !== height || (isBlankNow && !wasBlank)) onReset();
    wasBlank = isBlankNow;
  }, intervalMs);
  return () => clearInterval(timer);
}

/** @param {HTMLCanvasElement} canvas */
function isBlank(canvas) {
  const { width, height } = canvas;
  const image = width > 0 && height > 0 && canvas.getContext('2d')?.getImageData(0, 0, width, height);
  const pixels = new Uint32Array(image ? image.data.buffer : new ArrayBuffer());
  let others = 0;
  for (let index = 1; index < pixels.length && others <= maxBlankPixels; index++) {
    if (pixels[index] !== pixels[0]) others++;
  }
  return others <= maxBlankPixels;
}
