// The fields that name an image to import.
import { el } from './dom.js';
import { checkField, field } from './widgets.js';

/** @typedef {{Image: string, UserName?: string, Password?: string, VerifyCertificate?: boolean}} Image */

export function imageFields({ autofocus = false, label = 'ISO URL', value = '' } = {}) {
  const placeholder = 'https://images.example.com/agent.iso';
  const url = el('input', {
    type: 'url',
    required: true,
    pattern: '[Hh][Tt][Tt][Pp][Ss]?://.+',
    placeholder,
    autofocus,
    value,
  });
  url.title =
    'The URL must start with http:// or https://. If it needs a login, write https://USER:PASSWORD@HOST/PATH.';
  const verify = el('input', { type: 'checkbox', checked: true });
  let deviceVerifies = true;
  // The device's default may be the configuration's, which must not send a password to any certificate.
  const showDefault = () => {
    verify.defaultChecked = deviceVerifies || /^[^/]*\/\/[^/]*@/.test(url.value);
  };
  url.addEventListener('input', () => {
    if (/^\s/.test(url.value)) url.value = url.value.trimStart(); // the pattern would refuse it
    showDefault();
  });
  return {
    fields: [field(label, url), checkField('Verify the download server’s TLS certificate', verify)],
    read: () => parseImage(url.value.trim(), verify.checked),
    /** Takes the default, which the user's choice overrides, from a device. @param {import('./redfish.js').Medium} [medium] */
    setDevice(medium) {
      // An inserted image's setting was a choice for that image only.
      deviceVerifies = Boolean(medium?.Image) || medium?.VerifyCertificate !== false;
      showDefault();
    },
  };
}

/** The server takes a login apart from the URL. @param {string} text @param {boolean} verify @returns {Image} */
export function parseImage(text, verify) {
  const url = new URL(text);
  const VerifyCertificate = url.protocol === 'https:' ? verify : undefined;
  if (!url.username && !url.password) return { Image: text, VerifyCertificate };
  const [UserName, Password] = [url.username, url.password].map(decode);
  url.username = url.password = '';
  return { Image: url.href, UserName, Password, VerifyCertificate };
}

/** A "%" that begins no escape is part of the text. @param {string} text */
function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
