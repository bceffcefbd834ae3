# The service `minio` of compose.yaml extends one of these. They are separate because Compose tags a build with the
# service's `image`, which would overwrite the image that MINIO_IMAGE names.
services:
  built:
    build: .
    image: localhost/minio:compose
    pull_policy: never
  prebuilt:
    image: ${MINIO_IMAGE:-}
