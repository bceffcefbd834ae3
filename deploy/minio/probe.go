// The image's health probe. It is called as `mc ready local`, so that one health check fits this image and the vendor's.
// The real mc is another large module.
package main

import (
	"log"
	"net/http"
	"os"
	"slices"
	"time"
)

func main() {
	log.SetFlags(0)
	if !slices.Equal(os.Args[1:], []string{"ready", "local"}) {
		log.Fatal("this is a health probe, not MinIO's client: its only command is `mc ready local`")
	}
	client := http.Client{Timeout: 10 * time.Second}
	// Unlike /minio/health/ready, this fails until MinIO can write.
	response, err := client.Get("http://127.0.0.1:9000/minio/health/cluster")
	if err != nil {
		log.Fatal(err)
	}
	if response.StatusCode != http.StatusOK {
		log.Fatal("MinIO is not ready: ", response.Status)
	}
}
