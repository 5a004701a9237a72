// The server's remedies, in the terms of these pages.

const verifyBox = 'clear "Verify the certificate of an HTTPS server"';
const again = 'Try again, and the dialog will ask for your consent.';

/** @type {Record<string, string>} */
export const remedies = {
  SetImageLogin: 'Put the login into the image URL, as in https://USER:PASSWORD@HOST/PATH.',
  CorrectImageLogin: 'Check the user and the password in the image URL.',
  TrustImageCA: `Ask an administrator to trust that CA, or ${verifyBox}.`,
  RenewCertificate: `Give the source a valid certificate, or ${verifyBox}.`,
  OverwriteData: again,
  Restart: again,
  ForceRestart: 'Press Resume, or try again and tick "Do not wait for the guest to shut down".',
  UseBIOS: 'Use an image for UEFI, or press "Switch to BIOS" on the Boot tab.',
  UseUEFI: 'Use an image for BIOS, or press "Switch to UEFI" on the Boot tab.',
};
