// Notices a reboot on the screen. A guest that reboots by itself keeps its VMI and its VNC connection, and KubeVirt
// reports nothing. But typing adds to the screen, and scrolling moves its content up, so both keep the lowest part of
// that content. Firmware starts with an empty screen and loses it, even if the banner above it is the same again.
//
// The content is compared in segments: pieces of one row of pixels that have more than one color.

/** In pixels. About four characters, so that different texts rarely have a segment in common. */
const segmentWidth = 32;
/** How many of the lowest segments are watched. A line of 80 characters has about 200. */
const watchedSegments = 256;
/** QEMU can send a picture from the middle of a scroll, which lacks a line. This is the time for the next picture. */
const settleMs = 200;

/**
 * Returns a function that reports whether the screen has been replaced since its previous call.
 * @param {HTMLCanvasElement} canvas
 */
export function resetDetector(canvas) {
  const { width, height } = canvas;
  /** @type {Set<number>} */
  let watched = new Set();

  /** If the screen still has the watched segments, its lowest ones are watched from now on. */
  function follow() {
    if (canvas.width !== width || canvas.height !== height) return false;
    const lost = new Set(watched);
    const lowest = [];
    const maxLost = tolerableLoss(watched.size);
    for (const segment of segmentsFromBottom(canvas)) {
      lost.delete(segment);
      if (lowest.length < watchedSegments) lowest.push(segment);
      else if (lost.size <= maxLost) break;
    }
    if (lost.size > maxLost) return false;
    watched = new Set(lowest);
    return true;
  }

  return async () => {
    if (follow()) return false;
    await new Promise((resolve) => setTimeout(resolve, settleMs));
    return !follow();
  };
}

/**
 * Returns half of the watched segments, so that the loss of a lone password prompt counts. But a key or the cursor can
 * change a segment in each of a line's 16 pixel rows, and more than 64 are too many for a clock or a progress counter.
 * @param {number} watched
 */
function tolerableLoss(watched) {
  return Math.min(Math.max(16, watched / 2), 64);
}

/**
 * Yields the hashes of the segments. A vertical line counts once, or a tall frame would crowd out the text in it.
 * @param {HTMLCanvasElement} canvas
 */
function* segmentsFromBottom(canvas) {
  const { width, height } = canvas;
  const image = width > 0 && height > 0 && canvas.getContext('2d')?.getImageData(0, 0, width, height);
  if (!image) return;
  const pixels = new Int32Array(image.data.buffer);
  const previous = new Int32Array(width); // by x
  for (let y = height - 1; y >= 0; y--) {
    for (let x = 0; x + segmentWidth <= width; x += segmentWidth) {
      const start = y * width + x;
      if (isUniform(pixels, start)) continue;
      const hash = hashSegment(pixels, start, x);
      if (hash !== previous[x]) yield hash;
      previous[x] = hash;
    }
  }
}

/** @param {Int32Array} pixels @param {number} start */
function isUniform(pixels, start) {
  for (let index = start + 1; index < start + segmentWidth; index++) {
    if (pixels[index] !== pixels[start]) return false;
  }
  return true;
}

/**
 * Includes x but not y, so that a segment keeps its hash when it scrolls.
 * @param {Int32Array} pixels @param {number} start @param {number} x
 */
function hashSegment(pixels, start, x) {
  let hash = x;
  for (let index = start; index < start + segmentWidth; index++) {
    hash = Math.imul(hash ^ pixels[index], 0x9e3779b1);
    hash ^= hash >>> 15; // a product alone never carries high bits down
  }
  return hash;
}
